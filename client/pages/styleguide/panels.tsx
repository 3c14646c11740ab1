import type { Panel } from '#shared/sim/model/shown/screen.ts'
import { ViewPanels } from '../../components/view-panels.tsx'

/** One sample of each kind of panel that a mission can show beside the stage. */
const PANELS: readonly Panel[] = [
  {
    kind: 'table',
    title: 'Your copies',
    head: ['Key', 'Value', 'Version'],
    rows: [
      { key: 'x', cells: ['x', '103', '4'] },
      { key: 'y', cells: ['y', '201', '2'], highlighted: true },
    ],
    empty: 'None yet.',
  },
  {
    kind: 'vector',
    title: 'Your vector',
    of: [
      { node: 'A', value: 3, own: false },
      { node: 'B', value: 7, own: true },
      { node: 'C', value: 0, own: false },
    ],
  },
  {
    kind: 'intervals',
    title: 'What the clocks may show',
    fromMs: 0,
    toMs: 20_000,
    of: [
      { key: 'A', label: 'A', fromMs: 4_000, toMs: 9_000, own: true },
      { key: 'B', label: 'B', fromMs: 7_500, toMs: 16_000, own: false },
    ],
  },
]

export function PanelSamples() {
  return (
    <section data-part="panels">
      <h3>Panels</h3>
      <ViewPanels panels={PANELS} />
    </section>
  )
}
