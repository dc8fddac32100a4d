package io.carillon.simulation.mutation;

import io.carillon.simulation.world.World;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.objectweb.asm.ClassWriter;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.ClassNode;
import org.objectweb.asm.tree.InsnList;
import org.objectweb.asm.tree.InsnNode;
import org.objectweb.asm.tree.JumpInsnNode;
import org.objectweb.asm.tree.LabelNode;
import org.objectweb.asm.tree.LdcInsnNode;
import org.objectweb.asm.tree.MethodInsnNode;
import org.objectweb.asm.tree.MethodNode;

/** Loads the project with each mutation behind a switch, so that one warm JVM runs them all. */
final class MutantLoader extends ClassLoader {
    private static final String SWITCHES = Type.getInternalName(Switches.class);

    private final Map<String, List<Mutation>> byClass;

    MutantLoader(List<Mutation> mutations) {
        super(MutantLoader.class.getClassLoader());
        byClass = mutations.stream().collect(Collectors.groupingBy(Mutation::className));
    }

    @Override
    protected synchronized Class<?> loadClass(String name, boolean resolve)
            throws ClassNotFoundException {
        if (!name.startsWith("io.carillon.") || name.equals(Switches.class.getName())) {
            return super.loadClass(name, resolve);
        }
        if (findLoadedClass(name) instanceof Class<?> loaded) {
            return loaded;
        }
        byte[] code =
                byClass.containsKey(name) || name.equals(World.class.getName())
                        ? instrument(name)
                        : ClassFiles.read(name);
        return defineClass(name, code, 0, code.length);
    }

    private byte[] instrument(String name) {
        ClassNode type = ClassFiles.parse(name);
        for (MethodNode method : type.methods) {
            AbstractInsnNode[] original = method.instructions.toArray();
            for (Mutation mutation : byClass.getOrDefault(name, List.of())) {
                if (mutation.method().equals(method.name + method.desc)) {
                    addSwitch(
                            method.instructions,
                            original[mutation.instruction()],
                            mutation.number());
                }
            }
            if (name.equals(World.class.getName())) {
                // An endless exchange of messages may pass no mutation site.
                method.instructions.insert(
                        new MethodInsnNode(Opcodes.INVOKESTATIC, SWITCHES, "step", "()V"));
            }
        }
        ClassWriter writer = new ClassWriter(ClassWriter.COMPUTE_FRAMES);
        type.accept(writer);
        return writer.toByteArray();
    }

    private static void addSwitch(InsnList code, AbstractInsnNode site, int number) {
        LabelNode original = new LabelNode();
        LabelNode next = new LabelNode();
        InsnList mutant = new InsnList();
        mutant.add(new LdcInsnNode(number));
        mutant.add(new MethodInsnNode(Opcodes.INVOKESTATIC, SWITCHES, "isEnabled", "(I)Z"));
        mutant.add(new JumpInsnNode(Opcodes.IFEQ, original));
        if (site instanceof MethodInsnNode call) {
            for (Type argument : List.of(Type.getArgumentTypes(call.desc)).reversed()) {
                mutant.add(new InsnNode(argument.getSize() == 2 ? Opcodes.POP2 : Opcodes.POP));
            }
            if (call.getOpcode() != Opcodes.INVOKESTATIC) {
                mutant.add(new InsnNode(Opcodes.POP));
            }
            mutant.add(new JumpInsnNode(Opcodes.GOTO, next));
            // Also skips the instruction that discards the result.
            code.insert(call.desc.endsWith(")V") ? call : call.getNext(), next);
        } else {
            mutant.add(new JumpInsnNode(site.getOpcode(), next));
            mutant.add(new JumpInsnNode(Opcodes.GOTO, ((JumpInsnNode) site).label));
            code.insert(site, next);
        }
        mutant.add(original);
        code.insertBefore(site, mutant);
    }
}
