package io.carillon.admin;

import com.google.rpc.Code;
import io.carillon.admin.reply.Handlers;
import io.carillon.api.Refused;
import io.carillon.api.access.Audit;
import io.carillon.api.between.MakeBackup;
import io.carillon.api.v1.BackupProgress;
import io.carillon.api.v1.Configuration;
import io.carillon.api.v1.GetConfigurationRequest;
import io.carillon.api.v1.ListBackupsRequest;
import io.carillon.api.v1.ListLogLevelsRequest;
import io.carillon.api.v1.ListLogLevelsResponse;
import io.carillon.api.v1.LogLevel;
import io.carillon.api.v1.ReloadCertificatesRequest;
import io.carillon.api.v1.ReloadCertificatesResponse;
import io.carillon.api.v1.ReloadedListener;
import io.carillon.api.v1.SetLogLevelRequest;
import io.carillon.logging.LogLevels;
import java.util.List;
import java.util.function.Supplier;

/**
 * Maintenance requests for this node.
 *
 * @param configuration the effective configuration as YAML, without secrets
 * @param certificates reloads certificates, and reports the one that each listener uses; may block
 */
public record Maintenance(
        String node,
        String configuration,
        Supplier<List<ReloadedListener>> certificates,
        Backups backups) {

    public void register(Handlers handlers) {
        handlers.on(GetConfigurationRequest.class, _ -> describe());
        handlers.on(ListLogLevelsRequest.class, _ -> logLevels());
        handlers.onCommand(SetLogLevelRequest.class, r -> setLogLevel(r.getLevel()));
        handlers.on(ReloadCertificatesRequest.class, _ -> reloadCertificates());
        handlers.on(MakeBackup.class, this::backup);
        handlers.on(ListBackupsRequest.class, _ -> backups.list());
    }

    Configuration describe() {
        return Configuration.newBuilder().setNode(node).setYaml(configuration).build();
    }

    ListLogLevelsResponse logLevels() {
        ListLogLevelsResponse.Builder levels = ListLogLevelsResponse.newBuilder();
        LogLevels.all()
                .forEach(
                        (logger, level) ->
                                levels.addLevels(
                                        LogLevel.newBuilder().setLogger(logger).setLevel(level)));
        return levels.build();
    }

    void setLogLevel(LogLevel wanted) throws Refused {
        try {
            LogLevels.setSparing(Audit.loggerName(), wanted.getLogger(), wanted.getLevel());
        } catch (IllegalArgumentException e) {
            throw new Refused(Code.INVALID_ARGUMENT, String.valueOf(e.getMessage()));
        }
    }

    BackupProgress backup(MakeBackup question) throws Refused {
        String folder = question.getRequest().getFolder();
        if (question.getBegin()) {
            backups.begin(folder);
        }
        return backups.progress(folder);
    }

    ReloadCertificatesResponse reloadCertificates() {
        return ReloadCertificatesResponse.newBuilder().addAllListeners(certificates.get()).build();
    }
}
