package io.gossip.benchmarks.longrun;

import com.google.protobuf.StringValue;
import io.grpc.BindableService;
import io.grpc.MethodDescriptor;
import io.grpc.ServerServiceDefinition;
import io.grpc.protobuf.ProtoUtils;
import io.grpc.stub.ServerCalls;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RestController;

/** An application that is called. Over HTTP and over gRPC, it answers with the name of its service. */
@EnableAutoConfiguration
@RestController
class Instance implements BindableService {

    /** Written without generated code, so that the build needs no {@code protoc}. */
    static final MethodDescriptor<StringValue, StringValue> NAME =
            MethodDescriptor.<StringValue, StringValue>newBuilder()
                    .setType(MethodDescriptor.MethodType.UNARY)
                    .setFullMethodName("longrun.Instance/Name")
                    .setRequestMarshaller(ProtoUtils.marshaller(StringValue.getDefaultInstance()))
                    .setResponseMarshaller(ProtoUtils.marshaller(StringValue.getDefaultInstance()))
                    .build();

    private final String service;

    Instance(@Value("${spring.application.name}") String service) {
        this.service = service;
    }

    public static void main(String[] args) {
        SpringApplication.run(Instance.class, args);
    }

    @RequestMapping("/")
    String name() {
        return service;
    }

    @Override
    public ServerServiceDefinition bindService() {
        return ServerServiceDefinition.builder("longrun.Instance")
                .addMethod(NAME, ServerCalls.asyncUnaryCall((request, response) -> {
                    response.onNext(StringValue.of(service));
                    response.onCompleted();
                }))
                .build();
    }
}
