package io.carillon.api.access;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.protobuf.Descriptors.MethodDescriptor;
import io.carillon.api.ProtoFiles;
import io.carillon.api.v1.CallPolicy;
import io.carillon.api.v1.DiagnosisServiceGrpc;
import io.carillon.api.v1.PolicyProto;
import io.carillon.api.v1.ReadStreamRequest;
import io.carillon.api.v1.StreamServiceGrpc;
import io.carillon.api.v1.TraceRequest;
import java.io.IOException;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

final class PermissionsTest {
    @Test
    void everyCallDeclaresItsRoleAndAuditClass() throws IOException {
        List<MethodDescriptor> methods =
                ProtoFiles.all().stream()
                        .flatMap(file -> file.getServices().stream())
                        .flatMap(service -> service.getMethods().stream())
                        .toList();
        assertTrue(methods.size() > 100);
        for (MethodDescriptor method : methods) {
            CallPolicy policy = method.getOptions().getExtension(PolicyProto.policy);
            String name = method.getName();
            assertNotEquals(CallPolicy.Role.ROLE_UNSPECIFIED, policy.getRole(), name);
            assertNotEquals(CallPolicy.Audit.AUDIT_UNSPECIFIED, policy.getAudit(), name);
            if (policy.getRole() == CallPolicy.Role.READ || name.matches("(List|Get|Read).*")) {
                assertEquals(CallPolicy.Audit.ACCESS, policy.getAudit(), name);
            }
            // Explain's payload_bytes is only a size.
            if (policy.getRole() != CallPolicy.Role.ADMIN && !name.equals("Explain")) {
                assertEquals(
                        Stream.of("payloads", "payload_bytes", "with_hashes")
                                .filter(
                                        field ->
                                                method.getInputType().findFieldByName(field)
                                                        != null)
                                .findAny()
                                .orElse(""),
                        policy.getAdminField(),
                        name);
            }
        }
    }

    @Test
    void aCallWithoutPolicyIsForAdmins() {
        assertEquals(
                Role.ADMIN,
                Permissions.of(
                        StreamServiceGrpc.getListStreamsMethod().toBuilder()
                                .setSchemaDescriptor(null)
                                .build()));
    }

    @Test
    void aStreamReadHasPayloadsUnlessItDeclinesThem() {
        var read = StreamServiceGrpc.getReadStreamMethod();
        ReadStreamRequest.Builder request = ReadStreamRequest.newBuilder();
        assertEquals(Role.ADMIN, Permissions.of(read, request.build()));
        assertEquals(Role.ADMIN, Permissions.of(read, request.setPayloads(true).build()));
        assertEquals(Role.READ, Permissions.of(read, request.setPayloads(false).build()));
    }

    @Test
    void payloadsAreForAdmins() {
        TraceRequest headers = TraceRequest.newBuilder().setClientId("c").build();
        TraceRequest payloads = headers.toBuilder().setPayloadBytes(1).build();
        assertEquals(Role.OPERATE, Permissions.of(DiagnosisServiceGrpc.getTraceMethod(), headers));
        assertEquals(Role.ADMIN, Permissions.of(DiagnosisServiceGrpc.getTraceMethod(), payloads));
    }
}
