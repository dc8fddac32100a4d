package io.carillon.api.access;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.google.protobuf.ByteString;
import com.google.protobuf.Duration;
import io.carillon.api.v1.PublishRequest;
import io.carillon.api.v1.UserProperty;
import org.junit.jupiter.api.Test;

final class AuditTest {
    @Test
    void tellsWhatIsAskedAndNotWhatAMessageCarries() {
        PublishRequest request =
                PublishRequest.newBuilder()
                        .setTopic("door/1")
                        .setPayload(ByteString.copyFromUtf8("secret"))
                        .setCorrelationData(ByteString.copyFromUtf8("secret"))
                        .addUserProperties(
                                UserProperty.newBuilder().setName("pin").setValue("secret"))
                        .setQos(1)
                        .setRetain(true)
                        .setExpiry(Duration.newBuilder().setSeconds(5))
                        .build();
        assertEquals(
                "(topic='door/1', qos=1, retain=true, expiry=(seconds=5))",
                Audit.describe(request));
    }
}
