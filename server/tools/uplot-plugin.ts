import type { Plugin } from 'vite'

const BROWSER_LOCALE = 'nav.language'

/**
 * Makes uPlot format numbers in the page's language. It has no option for that, and would throw while it is imported if
 * the browser reports an invalid locale such as `en-US@posix`.
 */
export function localizeUplot(): Plugin {
  return {
    name: 'localize-uplot',
    // Plugins do not see a dependency that the development server has bundled beforehand.
    config: () => ({ optimizeDeps: { exclude: ['uplot'] } }),
    transform: {
      filter: { id: /[\\/]uPlot\.esm\.js/ },
      handler(code) {
        if (!code.includes(BROWSER_LOCALE)) this.error(`Expected uPlot to read ${BROWSER_LOCALE}.`)
        return code.replaceAll(BROWSER_LOCALE, 'document.documentElement.lang')
      },
    },
  }
}
