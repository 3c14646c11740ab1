// The script of the page that `openStagePage` opens. Its exports become the global `stagePage`.

import '#client/style/index.css'
import { render } from 'preact'
import { Stage } from '#client/components/stage/stage.tsx'
import type { StageScene } from '#client/phaser/scene.ts'

interface Sheet {
  scenes: StageScene[]
  width: number
  height: number
  fontPx: number
  theme: 'dark' | 'light'
}

/** Draws some scenes side by side. */
export async function show({ scenes, width, height, fontPx, theme }: Sheet): Promise<void> {
  await Promise.all(Array.from(document.fonts, font => font.load()))
  render(null, document.body)
  render(
    <div style={{ display: 'flex', flexWrap: 'wrap', gap: '8px', '--stage-font': `${fontPx}px` }}>
      {scenes.map(scene => (
        <div style={{ width: `${width}px`, height: `${height}px` }}>
          <Stage theme={theme} scene={() => scene} />
        </div>
      ))}
    </div>,
    document.body,
  )
}
