package aeterna.chaos.simulation.truth;

/** Bounds on the number of random errors. Each is exceeded at most once in 10,000 samples. */
final class SamplingError {
    private static final double RARE = 1e-4;

    private SamplingError() {}

    /** The number of requests among which at least one fails. */
    static double longestGap(double share) {
        return Math.ceil(Math.log(RARE) / Math.log1p(-share));
    }

    static double fewest(double requests, double share) {
        return quantile((int) requests, share, RARE);
    }

    static double most(double requests, double share) {
        return quantile((int) Math.ceil(requests), share, 1 - RARE);
    }

    /** Of the binomial distribution. The terms are logarithms, because the first ones underflow. */
    private static int quantile(int requests, double share, double probability) {
        var term = requests * Math.log1p(-share);
        var sum = Math.exp(term);
        var errors = 0;
        while (sum < probability && errors < requests) {
            term += Math.log((requests - errors) / (errors + 1.0) * share / (1 - share));
            sum += Math.exp(term);
            errors++;
        }
        return errors;
    }
}
