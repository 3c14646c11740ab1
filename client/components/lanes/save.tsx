import { render } from 'preact'
import { fail } from '#shared/sim/model/assert.ts'
import { layOutLanes } from '../../model/lanes/layout.ts'
import type { Overview } from '../../model/lanes/overview.ts'
import { saveFigure } from '../sequence/save.ts'
import { LanesDrawing } from './drawing.tsx'

/** On a slide of this many units, the text can be read from the back of a room. */
const WIDTH = 900
const MARGIN = 16
const TITLE_FONT = 18

/** Downloads a round's lanes as a picture for a slide, whatever the window's size. `name` has no extension. */
export async function saveLanes(overview: Overview, title: string, format: 'svg' | 'png', name: string): Promise<void> {
  const layout = layOutLanes(overview, { width: WIDTH - 2 * MARGIN })
  const top = 2 * MARGIN + TITLE_FONT
  const height = top + layout.height + MARGIN
  // The file takes its colours from the style sheets, so the picture must be in the page.
  const frame = document.body.appendChild(document.createElement('div'))
  frame.hidden = true
  frame.dataset['theme'] = 'light'
  render(
    <svg class="lanes-drawing" width={WIDTH} height={height} viewBox={`0 0 ${WIDTH} ${height}`}>
      <rect class="lanes-paper" width={WIDTH} height={height} />
      <text class="lanes-node" x={MARGIN} y={MARGIN + TITLE_FONT} font-size={TITLE_FONT}>
        {title}
      </text>
      <g transform={`translate(${MARGIN} ${top})`}>
        <LanesDrawing layout={layout} ownNode={null} />
      </g>
    </svg>,
    frame,
  )
  try {
    await saveFigure(frame.querySelector('svg') ?? fail('the picture was not drawn'), format, name)
  } finally {
    frame.remove()
  }
}
