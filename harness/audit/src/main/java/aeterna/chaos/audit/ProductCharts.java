package aeterna.chaos.audit;

import aeterna.chaos.yaml.Yaml;
import java.util.List;
import java.util.ServiceLoader;
import java.util.stream.Stream;

/** What another module knows about the charts of one product. {@link ServiceLoader} finds the implementations. */
public interface ProductCharts {
    /** The rules that apply only to this product. */
    List<Rule> rules();

    /** The objects that the charts create for some values, given those that the layout of {@code helm create} implies. */
    List<Yaml> objects(Yaml values, List<Yaml> implied);

    static Stream<ProductCharts> load() {
        return ServiceLoader.load(ProductCharts.class, ProductCharts.class.getClassLoader()).stream()
                .map(ServiceLoader.Provider::get);
    }
}
