"""MQTT 3.1.1 clients with persistent sessions, which their libraries reconnect."""
import ctypes
import threading
from ctypes import CFUNCTYPE, POINTER, c_bool, c_char_p, c_int, c_void_p

import paho.mqtt.client as paho

KEEP_ALIVE_SECONDS = 30
RESEND_SECONDS = 0.5


class Paho:
    """Holds new messages during a reconnect, because Paho would send them ahead of its retransmissions."""

    def __init__(self, address, client_id, topic_filter, on_message):
        self._held, self._online, self._lock = [], False, threading.Lock()
        version = [paho.CallbackAPIVersion.VERSION2] if hasattr(paho, "CallbackAPIVersion") else []
        self._client = paho.Client(*version, client_id=client_id, clean_session=False)
        self._client.on_message = lambda _client, _data, message: on_message(message.topic, message.payload)
        self._client.on_connect = lambda *_: threading.Timer(RESEND_SECONDS, self._resume).start()
        self._client.on_disconnect = self._pause
        self._client.reconnect_delay_set(1, 1)
        self._client.connect(*address, KEEP_ALIVE_SECONDS)
        self._client.subscribe(topic_filter, 2)
        self._client.loop_start()

    def publish(self, topic, payload, qos):
        with self._lock:
            if self._online:
                self._client.publish(topic, payload, qos)
            else:
                self._held.append((topic, payload, qos))

    def _pause(self, *_):
        self._online = False

    def _resume(self):
        with self._lock:
            self._online = self._client.socket() is not None
            while self._online and self._held:
                self._client.publish(*self._held.pop(0))

    def close(self):
        self._client.disconnect()


class Message(ctypes.Structure):
    """The start of struct mosquitto_message."""

    _fields_ = [("mid", c_int), ("topic", c_char_p), ("payload", c_void_p), ("length", c_int)]


class Libmosquitto:
    def __init__(self, address, client_id, topic_filter, on_message):
        def received(_handle, _data, pointer):
            message = pointer.contents
            on_message(message.topic.decode(), ctypes.string_at(message.payload, message.length))

        self._library = library = ctypes.CDLL("libmosquitto.so.1")
        library.mosquitto_lib_init()
        library.mosquitto_new.restype = c_void_p
        self._handle = handle = c_void_p(library.mosquitto_new(client_id.encode(), c_bool(False), None))
        self._callback = CFUNCTYPE(None, c_void_p, c_void_p, POINTER(Message))(received)
        library.mosquitto_message_callback_set(handle, self._callback)
        if library.mosquitto_connect(handle, address[0].encode(), address[1], KEEP_ALIVE_SECONDS):
            raise ConnectionError(f"libmosquitto can't connect to {address}")
        library.mosquitto_subscribe(handle, None, topic_filter.encode(), 2)
        library.mosquitto_loop_start(handle)

    def publish(self, topic, payload, qos):
        """While it is offline, the library returns an error but queues the message."""
        self._library.mosquitto_publish(self._handle, None, topic.encode(), len(payload), payload, qos, c_bool(False))

    def close(self):
        self._library.mosquitto_message_callback_set(self._handle, None)
        self._library.mosquitto_disconnect(self._handle)
