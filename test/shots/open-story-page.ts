import { join } from 'node:path'
import type { Page } from 'playwright-core'
import { build } from 'vite'
import type * as StoryPage from './story-page.tsx'

declare global {
  const storyPage: typeof StoryPage
}

/** Bundles only `StoryStepView` and loads it into a page. The figure measures its container, so it needs a browser. */
export async function openStoryPage(page: Page, language: string, theme: 'dark' | 'light'): Promise<void> {
  const entry = join(import.meta.dirname, 'story-page.tsx')
  const bundles = await build({
    configFile: false,
    logLevel: 'error',
    build: { write: false, minify: false, lib: { entry, name: 'storyPage', formats: ['iife'] } },
  })
  await page.goto(`about:blank?lang=${language}`)
  await page.setContent(`<!doctype html><html data-theme="${theme}"><body style="height: 100%">`)
  for (const file of [bundles].flat().flatMap(bundle => ('output' in bundle ? bundle.output : [])))
    if (file.type === 'chunk') await page.addScriptTag({ content: file.code })
    else await page.addStyleTag({ content: String(file.source) })
}
