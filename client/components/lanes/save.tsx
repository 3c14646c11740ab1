import { render } from 'preact'
import { fail } from '#shared/sim/model/assert.ts'
import { texts } from '#text/lanes'
import { FONT, layOutLanes } from '../../model/lanes/layout.ts'
import type { Overview } from '../../model/lanes/overview.ts'
import { saveFigure } from '../sequence/save.ts'
import { LanesDrawing } from './drawing.tsx'

/** On a slide of this many units, the text can be read from the back of a room. */
const WIDTH = 1_100
const MARGIN = 16
const TITLE_FONT = 20
const NOTE_HEIGHT = 18

/** Downloads a round's lanes as a picture for a slide, whatever the window's size. `name` has no extension. */
export async function saveLanes(overview: Overview, title: string, format: 'svg' | 'png', name: string): Promise<void> {
  const layout = layOutLanes(overview, { width: WIDTH - 2 * MARGIN })
  const top = 2 * MARGIN + TITLE_FONT
  // A picture has no tooltips, so it lists the faults whose bands lack their full label.
  const notes = overview.faults.filter(({ id, text }) => layout.bars.find(bar => bar.id === id)?.label?.text !== text)
  const height = top + layout.height + notes.length * NOTE_HEIGHT + MARGIN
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
        {notes.map((fault, index) => (
          <text class="lanes-note" x={layout.track.x} y={layout.height + (index + 1) * NOTE_HEIGHT} font-size={FONT}>
            {texts.span(fault)}
          </text>
        ))}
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
