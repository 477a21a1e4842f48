<configuration>
    <appender name="STDOUT" class="ch.qos.logback.core.ConsoleAppender">
        <encoder>
            <pattern>%d{HH:mm:ss.SSS} %-5level [%thread] %logger{20} - %msg%n</pattern>
        </encoder>
    </appender>
    <!-- To see more: mvn test -Dgossip.log=DEBUG -->
    <logger name="io.gossip" level="${gossip.log:-WARN}" />
    <root level="WARN">
        <appender-ref ref="STDOUT" />
    </root>
</configuration>
