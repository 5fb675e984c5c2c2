package aeterna.chaos.format.migration;

import tools.jackson.core.JsonParser;
import tools.jackson.databind.BeanDescription;
import tools.jackson.databind.DeserializationConfig;
import tools.jackson.databind.DeserializationContext;
import tools.jackson.databind.ValueDeserializer;
import tools.jackson.databind.deser.ValueDeserializerModifier;
import tools.jackson.databind.deser.std.DelegatingDeserializer;
import tools.jackson.databind.module.SimpleModule;

/** Applies the {@link RecordMigrations} to the JSON tree of each record before Jackson binds it, however deeply it is nested. */
public final class MigrationModule extends SimpleModule {
    private static final long serialVersionUID = 1L;

    public MigrationModule() {
        setDeserializerModifier(new Modifier());
    }

    private static final class Modifier extends ValueDeserializerModifier {
        private static final long serialVersionUID = 1L;

        @Override
        public ValueDeserializer<?> modifyDeserializer(
                DeserializationConfig config, BeanDescription.Supplier description, ValueDeserializer<?> deserializer) {
            var migration = RecordMigrations.BY_TYPE.get(description.getBeanClass());
            return migration == null ? deserializer : new MigratingDeserializer(deserializer, migration);
        }
    }

    private static final class MigratingDeserializer extends DelegatingDeserializer {
        private final Migration migration;

        MigratingDeserializer(ValueDeserializer<?> delegate, Migration migration) {
            super(delegate);
            this.migration = migration;
        }

        @Override
        protected ValueDeserializer<?> newDelegatingInstance(ValueDeserializer<?> delegate) {
            return new MigratingDeserializer(delegate, migration);
        }

        @Override
        public Object deserialize(JsonParser parser, DeserializationContext context) {
            var tree = context.readTree(parser);
            migration.apply(tree);
            try (var tokens = context.treeAsTokens(tree)) {
                tokens.nextToken();
                return super.deserialize(tokens, context);
            }
        }
    }
}
