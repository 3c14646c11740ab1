import { join } from 'node:path'
import { fileURLToPath } from 'node:url'
import { build } from 'vite'

/** One bundled program with two entry points: one for command-line engines and one for browsers. */
export interface Bundle {
  folder: string
  shell: string
  page: string
}

const sources = {
  page: fileURLToPath(new URL('./page.ts', import.meta.url)),
  shell: fileURLToPath(new URL('./shell.ts', import.meta.url)),
}

/** Bundles the program into `folder`, minified and for the same target as the game's pages. */
export async function bundle(folder: string): Promise<Bundle> {
  await build({
    configFile: false,
    publicDir: false,
    logLevel: 'warn',
    build: {
      // Build as a library: in app mode, the wrapper around dynamic imports needs a `document`.
      outDir: folder,
      emptyOutDir: false,
      target: 'es2022',
      modulePreload: false,
      lib: { entry: sources, formats: ['es'] },
      rolldownOptions: { external: /^node:/, output: { entryFileNames: '[name].mjs', chunkFileNames: '[name].mjs' } },
    },
  })
  return { folder, shell: join(folder, 'shell.mjs'), page: 'page.mjs' }
}
