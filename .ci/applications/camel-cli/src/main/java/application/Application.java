// SPDX-License-Identifier: Apache-2.0
package application;

import org.apache.camel.dsl.jbang.core.commands.CamelJBangMain;

/** The {@code camel} command. */
public class Application {

    public static void main(String[] args) {
        CamelJBangMain.run(args);
    }
}
