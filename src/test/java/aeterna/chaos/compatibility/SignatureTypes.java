package aeterna.chaos.compatibility;

import java.lang.reflect.Executable;
import java.lang.reflect.GenericArrayType;
import java.lang.reflect.Method;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.Type;
import java.lang.reflect.WildcardType;
import java.util.Arrays;
import java.util.stream.Stream;

/** Reflection on signatures: the classes that they name. */
final class SignatureTypes {
    private SignatureTypes() {}

    static Stream<Class<?>> in(Executable member) {
        var result = member instanceof Method method ? new Type[] {method.getGenericReturnType()} : new Type[0];
        return Stream.concat(
                in(result, member.getGenericParameterTypes(), member.getGenericExceptionTypes()),
                Arrays.stream(member.getTypeParameters()).flatMap(variable -> in(variable.getBounds())));
    }

    static Stream<Class<?>> in(Type type) {
        if (type instanceof Class<?> plain) {
            return plain.isArray() ? in(plain.getComponentType()) : Stream.of(plain);
        }
        if (type instanceof ParameterizedType generic) {
            return Stream.concat(in(generic.getRawType()), in(generic.getActualTypeArguments()));
        }
        if (type instanceof WildcardType wildcard) {
            return in(wildcard.getUpperBounds(), wildcard.getLowerBounds());
        }
        return type instanceof GenericArrayType array ? in(array.getGenericComponentType()) : Stream.empty();
    }

    private static Stream<Class<?>> in(Type[]... types) {
        return Arrays.stream(types).flatMap(Arrays::stream).flatMap(SignatureTypes::in);
    }
}
