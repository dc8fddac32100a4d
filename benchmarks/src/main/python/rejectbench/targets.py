"""Sink targets that are 50 ms away, and reject the payload `true`. Each function returns a sink's settings."""
import asyncio
import contextlib
import re
import subprocess
from urllib.parse import urlsplit

ROUND_TRIP_SECONDS = 0.05
TABLE = "carillon_rejections"


async def forward(reader, writer):
    loop = asyncio.get_running_loop()
    with contextlib.suppress(OSError):
        while data := await reader.read(1 << 20):
            loop.call_later(ROUND_TRIP_SECONDS / 2, writer.write, data)
    loop.call_later(ROUND_TRIP_SECONDS, writer.close)


async def listen(serve, host):
    server = await asyncio.start_server(serve, host, 0)
    return f"{host}:{server.sockets[0].getsockname()[1]}"


async def distant(url, host):
    """The same URL through a proxy that adds the latency."""
    target = urlsplit(url)

    async def serve(reader, writer):
        with contextlib.suppress(asyncio.CancelledError):
            responses, requests = await asyncio.open_connection(target.hostname, target.port)
            await asyncio.gather(forward(reader, requests), forward(responses, writer))

    return url.replace(f"{target.hostname}:{target.port}", await listen(serve, host))


async def postgres(url, host):
    create = f"CREATE TABLE IF NOT EXISTS {TABLE} (topic text, value text CHECK (value <> 'true'))"
    subprocess.run(["psql", "-Xq", url, "-c", create], check=True)
    columns = {"topic": "${topic}", "value": "${payload}"}
    return {"postgres": {"url": await distant(url, host), "table": TABLE, "columns": columns}}


async def influx(url, host):
    points = {"measurement": TABLE, "fields": {"value": "${payload}"}}
    return {"http": {"url": await distant(url, host), "format": "influx", "influx": points}}


async def web(host, array):
    """A service whose 400 names no message."""

    async def serve(reader, writer):
        with contextlib.closing(writer), contextlib.suppress(EOFError, OSError, asyncio.CancelledError):
            while head := await reader.readuntil(b"\r\n\r\n"):
                body = await reader.readexactly(int(re.search(rb"(?i)content-length: *(\d+)", head)[1]))
                await asyncio.sleep(ROUND_TRIP_SECONDS)
                status = b"400 Bad Request" if b"true" in body else b"200 OK"
                writer.write(b"HTTP/1.1 %b\r\nContent-Length: 0\r\n\r\n" % status)

    return {"http": {"url": f"http://{await listen(serve, host)}/", "array": array}}
