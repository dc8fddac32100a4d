package io.carillon.api.cli;

import io.carillon.api.cli.connect.Problem;
import io.carillon.api.v1.GetOwnersRequest;
import io.carillon.api.v1.OwnerServiceGrpc;
import io.grpc.Channel;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;

/** Guards safety options, since an older node ignores the request fields that it does not know. */
final class NewerOption {
    private NewerOption() {}

    /** Fails if the option is used and the node runs release 5675f2ef or an earlier one. */
    static void check(Channel node, String option, boolean used) {
        if (!used) {
            return;
        }
        try {
            var _ =
                    OwnerServiceGrpc.newBlockingStub(node)
                            .getOwners(GetOwnersRequest.newBuilder().setSection("users").build());
        } catch (StatusRuntimeException e) {
            if (e.getStatus().getCode() != Status.Code.UNIMPLEMENTED) {
                throw e;
            }
            throw new Problem(
                    "the node's release does not support "
                            + option
                            + "; nothing was changed. Use an upgraded node");
        }
    }
}
