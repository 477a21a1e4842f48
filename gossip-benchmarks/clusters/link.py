"""The link between the namespaces $EAST (10.0.1.1) and $WEST (10.0.2.1 to 10.0.2.5). Works on kernels without netem.

Each packet takes 50 ms. A line of input changes that for one of the western addresses, in both directions:
"10.0.2.2 1000" holds packets for 1,000 ms, "10.0.2.2 cut" loses all, and "10.0.2.2 frozen" lets connections open but loses their data.
"""
import fcntl, heapq, itertools, os, select, socket, struct, subprocess, time

TUNSETIFF, TUN_WITHOUT_HEADER = 0x400454CA, 0x1001


def device(name, namespace, addresses):
    tun = os.open('/dev/net/tun', os.O_RDWR)
    fcntl.ioctl(tun, TUNSETIFF, struct.pack('16sH22x', name.encode(), TUN_WITHOUT_HEADER))
    subprocess.run(['ip', 'link', 'set', name, 'netns', namespace], check=True)
    for command in [f'addr add {address}/16 dev {name}' for address in addresses] + [f'link set {name} txqueuelen 10000 up']:
        subprocess.run(['ip', '-n', namespace, *command.split()], check=True)
    return tun


def has_data(packet):
    tcp = (packet[0] & 15) * 4
    return packet[9] != socket.IPPROTO_TCP or len(packet) > tcp + (packet[tcp + 12] >> 4) * 4


east = device('east', os.environ['EAST'], ['10.0.1.1'])
west = device('west', os.environ['WEST'], [f'10.0.2.{i}' for i in range(1, 6)])
states, held, order = {}, [], itertools.count()
print(flush=True)
while True:
    for source in select.select([0, east, west], [], [], max(0, held[0][0] - time.monotonic()) if held else None)[0]:
        data = os.read(source, 65536)
        if source == 0:
            if not data:
                raise SystemExit
            states.update(line.split() for line in data.decode().splitlines())
            print(flush=True)
        elif data[0] >> 4 == 4:
            state = states.get(socket.inet_ntoa(data[16:20] if source == east else data[12:16]), '50')
            if state != 'cut' and not (state == 'frozen' and has_data(data)):
                due = time.monotonic() + (50 if state == 'frozen' else int(state)) / 1000
                heapq.heappush(held, (due, next(order), west if source == east else east, data))
    while held and held[0][0] <= time.monotonic():
        os.write(*heapq.heappop(held)[2:])
