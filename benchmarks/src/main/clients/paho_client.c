// Paho C (MQTTAsync) for `apps --reconnects`: URL VERSION CLIENT_ID TOPIC
#include <MQTTAsync.h>
#include <stdio.h>
#include <stdlib.h>
#include <unistd.h>

static MQTTAsync client;

static void connected(void *topic, char *cause) {
    MQTTAsync_subscribe(client, topic, 0, NULL);
}

static int received(void *context, char *topic, int topic_length, MQTTAsync_message *message) {
    printf("%.*s\n", message->payloadlen, (char *) message->payload);
    fflush(stdout);
    MQTTAsync_freeMessage(&message);
    MQTTAsync_free(topic);
    return 1;
}

int main(int argc, char **argv) {
    MQTTAsync_createOptions create = MQTTAsync_createOptions_initializer;
    MQTTAsync_connectOptions v3 = MQTTAsync_connectOptions_initializer;
    MQTTAsync_connectOptions v5 = MQTTAsync_connectOptions_initializer5;
    MQTTAsync_connectOptions *options = atoi(argv[2]) == MQTTVERSION_5 ? &v5 : &v3;
    create.MQTTVersion = options->MQTTVersion;
    options->automaticReconnect = 1;

    if (MQTTAsync_createWithOptions(&client, argv[1], argv[3], MQTTCLIENT_PERSISTENCE_NONE, NULL, &create)
            || MQTTAsync_setCallbacks(client, NULL, NULL, received, NULL)
            || MQTTAsync_setConnected(client, argv[4], connected)
            || MQTTAsync_connect(client, options)) {
        fprintf(stderr, "the client could not be started\n");
        return 1;
    }
    pause();
}
