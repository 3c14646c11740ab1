// Vite plugins for the HTML pages.

import { existsSync } from 'node:fs'
import { basename, join } from 'node:path'
import type { Plugin } from 'vite'

/**
 * Texts for a page whose scripts do not run, in each language: first for disabled JavaScript, then for scripts that
 * fail to load. No text catalogue is available at that point.
 */
const FALLBACK_TEXTS = {
  en: [
    'Netsplit is a game that runs in the page: it needs JavaScript. Switch it on, or take another browser.',
    'If nothing else appears here, the files of this page do not arrive, or this browser is too old for Netsplit. Load the page anew, then ask your instructor: a proxy before the server may be set up wrongly.',
  ],
  es: [
    'Netsplit es un juego que corre en la página: necesita JavaScript. Actívalo, o usa otro navegador.',
    'Si aquí no aparece nada más, los archivos de esta página no llegan, o este navegador es demasiado viejo para Netsplit. Vuelve a cargarla, y luego pregunta a quien dirige: puede haber un proxy mal configurado.',
  ],
} as const

/**
 * Inserts the fallback texts into every page. The app replaces them when it starts, and `client/style/base.css` shows
 * them only after a delay.
 */
export function injectFallbackTexts(): Plugin {
  const renderParagraphs = (index: 0 | 1): string =>
    Object.entries(FALLBACK_TEXTS)
      .map(([lang, sentences]) => `<p lang="${lang}">${sentences[index]}</p>`)
      .join('')
  return {
    name: 'inject-fallback-texts',
    transformIndexHtml: html =>
      html.replace(
        '<div id="app"></div>',
        `<noscript><div class="not-running">${renderParagraphs(0)}</div></noscript><div id="app"><div class="not-running is-late">${renderParagraphs(1)}</div></div>`,
      ),
  }
}

/**
 * Mirrors the server's routes in development: `/play` is play.html, `/replay/<id>` is replay.html and `/ABC234` is the
 * start page.
 */
export function prettyPaths(): Plugin {
  return {
    name: 'pretty-paths',
    configureServer(dev) {
      dev.middlewares.use((request, _response, next) => {
        const [path = '/', query] = (request.url ?? '/').split('?')
        const page = path.split('/')[1] ?? ''
        // A path with a dot is a file, such as a module in client/solo/.
        const known = page !== '' && !path.includes('.') && existsSync(join(dev.config.root, `${basename(page)}.html`))
        const isCode = !known && /^\/[a-z0-9]{6}\/?$/i.test(path)
        if (known || isCode) request.url = `/${isCode ? 'index' : page}.html${query === undefined ? '' : `?${query}`}`
        next()
      })
    },
  }
}
