package io.carillon.api.access;

import static io.carillon.api.access.Role.ADMIN;
import static io.carillon.api.access.Role.OPERATE;
import static io.carillon.api.access.Role.READ;

import io.carillon.api.v1.AclServiceGrpc;
import io.carillon.api.v1.ApplyServiceGrpc;
import io.carillon.api.v1.BackupServiceGrpc;
import io.carillon.api.v1.BanServiceGrpc;
import io.carillon.api.v1.BridgeServiceGrpc;
import io.carillon.api.v1.BrowseTopicsRequest;
import io.carillon.api.v1.ClientServiceGrpc;
import io.carillon.api.v1.ClusterServiceGrpc;
import io.carillon.api.v1.ConnectorServiceGrpc;
import io.carillon.api.v1.DeadLetterServiceGrpc;
import io.carillon.api.v1.DelayedServiceGrpc;
import io.carillon.api.v1.DiagnosisServiceGrpc;
import io.carillon.api.v1.DoctorServiceGrpc;
import io.carillon.api.v1.GroupServiceGrpc;
import io.carillon.api.v1.HistoryServiceGrpc;
import io.carillon.api.v1.ImportServiceGrpc;
import io.carillon.api.v1.InspectionServiceGrpc;
import io.carillon.api.v1.ListDeadLettersRequest;
import io.carillon.api.v1.ListDelayedRequest;
import io.carillon.api.v1.ListQueueRequest;
import io.carillon.api.v1.ListRetainedRequest;
import io.carillon.api.v1.ListUsersRequest;
import io.carillon.api.v1.LoginServiceGrpc;
import io.carillon.api.v1.MaintenanceServiceGrpc;
import io.carillon.api.v1.MessageServiceGrpc;
import io.carillon.api.v1.OwnerServiceGrpc;
import io.carillon.api.v1.ReadStreamRequest;
import io.carillon.api.v1.RebalanceServiceGrpc;
import io.carillon.api.v1.RevocationServiceGrpc;
import io.carillon.api.v1.SinkServiceGrpc;
import io.carillon.api.v1.StreamServiceGrpc;
import io.carillon.api.v1.TokenServiceGrpc;
import io.carillon.api.v1.TopicServiceGrpc;
import io.carillon.api.v1.TraceRequest;
import io.carillon.api.v1.UserServiceGrpc;
import io.carillon.api.v1.WatchTopicsRequest;
import io.carillon.api.v1.WorkQueueServiceGrpc;
import io.grpc.MethodDescriptor;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** The role that each method of the admin API needs, as its comment in the .proto file says. */
public final class Permissions {
    private static final Map<String, Role> ROLES = new HashMap<>();
    private static final Set<String> OF_PUBLISH_ROLE =
            Set.of(
                    MessageServiceGrpc.getPublishMethod().getFullMethodName(),
                    MessageServiceGrpc.getPublishBatchMethod().getFullMethodName(),
                    UserServiceGrpc.getGetCallerMethod().getFullMethodName());

    static {
        need(
                READ,
                ClusterServiceGrpc.getGetClusterMethod(),
                ClusterServiceGrpc.getListShardsMethod(),
                ClusterServiceGrpc.getAwaitSyncMethod(),
                ClientServiceGrpc.getListClientsMethod(),
                ClientServiceGrpc.getListLargestQueuesMethod(),
                ClientServiceGrpc.getGetClientMethod(),
                ClientServiceGrpc.getListQueueMethod(),
                MessageServiceGrpc.getListSubscriptionsMethod(),
                MessageServiceGrpc.getListReceiversMethod(),
                MessageServiceGrpc.getListRetainedMethod(),
                MessageServiceGrpc.getListLargestRetainedMethod(),
                MessageServiceGrpc.getSumRetainedMethod(),
                WorkQueueServiceGrpc.getListWorkQueuesMethod(),
                DelayedServiceGrpc.getListDelayedMethod(),
                TopicServiceGrpc.getBrowseTopicsMethod(),
                InspectionServiceGrpc.getListEndpointsMethod(),
                DoctorServiceGrpc.getGetCheckupMethod(),
                LoginServiceGrpc.getLogInMethod(),
                LoginServiceGrpc.getLogOutMethod(),
                DiagnosisServiceGrpc.getExplainMethod(),
                DiagnosisServiceGrpc.getTopMethod(),
                DiagnosisServiceGrpc.getGetHistoryMethod(),
                DiagnosisServiceGrpc.getListDisconnectsMethod(),
                ClientServiceGrpc.getGetClientLimitsMethod(),
                UserServiceGrpc.getGetCallerMethod(),
                AclServiceGrpc.getCheckAclMethod(),
                AclServiceGrpc.getGetAclMethod(),
                AclServiceGrpc.getGetAccessSettingsMethod(),
                GroupServiceGrpc.getListGroupsMethod(),
                GroupServiceGrpc.getGetGroupMethod(),
                OwnerServiceGrpc.getGetOwnersMethod(),
                UserServiceGrpc.getGetUserMethod(),
                BanServiceGrpc.getListBansMethod(),
                RevocationServiceGrpc.getListRevocationsMethod(),
                BridgeServiceGrpc.getListBridgesMethod(),
                SinkServiceGrpc.getListSinksMethod(),
                ConnectorServiceGrpc.getListConnectorsMethod(),
                ConnectorServiceGrpc.getListConnectorKeysMethod(),
                ConnectorServiceGrpc.getGetSinkMethod(),
                ConnectorServiceGrpc.getGetBridgeMethod(),
                ConnectorServiceGrpc.getGetWorkQueueMethod(),
                ConnectorServiceGrpc.getGetStreamMethod(),
                StreamServiceGrpc.getListStreamsMethod(),
                StreamServiceGrpc.getReadStreamMethod(),
                SinkServiceGrpc.getGetSinkSchemaMethod(),
                SinkServiceGrpc.getListDeadLettersMethod(),
                DeadLetterServiceGrpc.getListDeadLettersMethod(),
                MaintenanceServiceGrpc.getGetConfigurationMethod(),
                MaintenanceServiceGrpc.getListLogLevelsMethod(),
                MaintenanceServiceGrpc.getListBackupsMethod(),
                UserServiceGrpc.getListUsersMethod());
        need(
                OPERATE,
                ClusterServiceGrpc.getDrainNodeMethod(),
                ClusterServiceGrpc.getResumeNodeMethod(),
                ClusterServiceGrpc.getMoveLeaderMethod(),
                RebalanceServiceGrpc.getRebalanceMethod(),
                ClientServiceGrpc.getDisconnectClientMethod(),
                TopicServiceGrpc.getWatchTopicsMethod(),
                DiagnosisServiceGrpc.getTraceMethod(),
                DoctorServiceGrpc.getGetNodeReportMethod(),
                AclServiceGrpc.getReloadAclMethod(),
                BanServiceGrpc.getAddBanMethod(),
                BanServiceGrpc.getLiftBanMethod(),
                SinkServiceGrpc.getPauseSinkMethod(),
                SinkServiceGrpc.getResumeSinkMethod(),
                SinkServiceGrpc.getReplayDeadLettersMethod(),
                DeadLetterServiceGrpc.getReplayDeadLettersMethod(),
                WorkQueueServiceGrpc.getReplayWorkQueueMethod(),
                MaintenanceServiceGrpc.getSetLogLevelMethod(),
                MaintenanceServiceGrpc.getReloadCertificatesMethod(),
                UserServiceGrpc.getReloadUsersMethod());
        need(
                ADMIN,
                ClusterServiceGrpc.getRetireNodeMethod(),
                ClusterServiceGrpc.getRemoveNodeMethod(),
                ClusterServiceGrpc.getFinalizeUpgradeMethod(),
                ClientServiceGrpc.getDeleteSessionMethod(),
                ClientServiceGrpc.getGiveSessionMethod(),
                ClientServiceGrpc.getAddSubscriptionMethod(),
                ClientServiceGrpc.getRemoveSubscriptionMethod(),
                ClientServiceGrpc.getPurgeQueueMethod(),
                MessageServiceGrpc.getPurgeRetainedMethod(),
                DelayedServiceGrpc.getCancelDelayedMethod(),
                DelayedServiceGrpc.getPurgeDelayedMethod(),
                MessageServiceGrpc.getPublishMethod(),
                MessageServiceGrpc.getPublishBatchMethod(),
                SinkServiceGrpc.getTestSinkMethod(),
                ConnectorServiceGrpc.getPutSinkMethod(),
                ConnectorServiceGrpc.getPatchSinkMethod(),
                ConnectorServiceGrpc.getDeleteSinkMethod(),
                ConnectorServiceGrpc.getCheckSinkMethod(),
                ConnectorServiceGrpc.getPutBridgeMethod(),
                ConnectorServiceGrpc.getPatchBridgeMethod(),
                ConnectorServiceGrpc.getDeleteBridgeMethod(),
                ConnectorServiceGrpc.getCheckBridgeMethod(),
                ConnectorServiceGrpc.getPauseBridgeMethod(),
                ConnectorServiceGrpc.getResumeBridgeMethod(),
                ConnectorServiceGrpc.getPutWorkQueueMethod(),
                ConnectorServiceGrpc.getPatchWorkQueueMethod(),
                ConnectorServiceGrpc.getDeleteWorkQueueMethod(),
                ConnectorServiceGrpc.getPutStreamMethod(),
                ConnectorServiceGrpc.getPatchStreamMethod(),
                ConnectorServiceGrpc.getDeleteStreamMethod(),
                StreamServiceGrpc.getEraseStreamMethod(),
                TokenServiceGrpc.getListTokensMethod(),
                TokenServiceGrpc.getCreateTokenMethod(),
                TokenServiceGrpc.getPutTokenMethod(),
                TokenServiceGrpc.getRevokeTokenMethod(),
                RevocationServiceGrpc.getRevokeUserMethod(),
                RevocationServiceGrpc.getReinstateUserMethod(),
                SinkServiceGrpc.getGetDeadLetterMethod(),
                DeadLetterServiceGrpc.getGetDeadLetterMethod(),
                SinkServiceGrpc.getPurgeDeadLettersMethod(),
                DeadLetterServiceGrpc.getPurgeDeadLettersMethod(),
                SinkServiceGrpc.getSkipSinkMessagesMethod(),
                DeadLetterServiceGrpc.getSkipMessagesMethod(),
                MessageServiceGrpc.getSubscribeMethod(),
                MaintenanceServiceGrpc.getBackupMethod(),
                BackupServiceGrpc.getBackupClusterMethod(),
                InspectionServiceGrpc.getListAuditEventsMethod(),
                ImportServiceGrpc.getImportStateMethod(),
                AclServiceGrpc.getPutAclMethod(),
                AclServiceGrpc.getUpdateAccessSettingsMethod(),
                GroupServiceGrpc.getPutGroupMethod(),
                GroupServiceGrpc.getDeleteGroupMethod(),
                OwnerServiceGrpc.getSetOwnerMethod(),
                ApplyServiceGrpc.getApplyUsersMethod(),
                HistoryServiceGrpc.getListChangesMethod(),
                HistoryServiceGrpc.getBeginChangeMethod(),
                HistoryServiceGrpc.getUndoChangeMethod(),
                UserServiceGrpc.getCreateUserMethod(),
                UserServiceGrpc.getPutUserMethod(),
                UserServiceGrpc.getUpdateUserMethod(),
                UserServiceGrpc.getRotatePasswordMethod(),
                UserServiceGrpc.getImportUsersMethod(),
                UserServiceGrpc.getAddUserMethod(),
                UserServiceGrpc.getSetPasswordMethod(),
                UserServiceGrpc.getRemoveUserMethod());
    }

    private Permissions() {}

    /** The role that any call of the method needs; the highest for one that is not in the table. */
    public static Role of(MethodDescriptor<?, ?> method) {
        return ROLES.getOrDefault(method.getFullMethodName(), ADMIN);
    }

    /** The role that this request needs: payloads are for the highest. */
    public static Role of(MethodDescriptor<?, ?> method, Object request) {
        boolean payloads =
                switch (request) {
                    case ListDelayedRequest delayed -> delayed.getPayloads();
                    case ListQueueRequest queue -> queue.getPayloads();
                    case ListDeadLettersRequest letters -> letters.getPayloads();
                    case ListRetainedRequest retained -> retained.getPayloads();
                    case ReadStreamRequest query -> query.getPayloads() || !query.hasPayloads();
                    case BrowseTopicsRequest topics -> topics.getPayloads();
                    case WatchTopicsRequest topics -> topics.getPayloads();
                    case ListUsersRequest users -> users.getWithHashes();
                    case TraceRequest trace -> trace.getPayloadBytes() > 0;
                    default -> false;
                };
        return payloads ? ADMIN : of(method);
    }

    /** Whether a role may make a call, given by its full method name. */
    public static boolean allows(Role role, String method, Role needed) {
        return role == Role.PUBLISH ? OF_PUBLISH_ROLE.contains(method) : role.includes(needed);
    }

    /** The methods that a role may call, as SERVICE/METHOD. */
    public static List<String> granted(Role role) {
        return ROLES.entrySet().stream()
                .filter(each -> allows(role, each.getKey(), each.getValue()))
                .map(each -> each.getKey().substring(each.getKey().lastIndexOf('.') + 1))
                .sorted()
                .toList();
    }

    private static void need(Role role, MethodDescriptor<?, ?>... methods) {
        for (MethodDescriptor<?, ?> method : methods) {
            ROLES.put(method.getFullMethodName(), role);
        }
    }

    /** The methods that have a role of their own. */
    static Map<String, Role> all() {
        return Map.copyOf(ROLES);
    }
}
