import type { NodeId } from '#shared/sim/model/types.ts'
import { Segmented } from '../../../components/index.ts'
import { texts as all } from '../../../texts/replay.ts'

const texts = all.views

/** What fills the large place of the page. */
export const VIEWS = ['diagram', 'stage', 'eyes'] as const
export type View = (typeof VIEWS)[number]

/** The choice between them; V goes to the next. `node`: whose screen there is. */
export function Views({ view, node, onView }: { view: View; node: NodeId; onView: (view: View) => void }) {
  return (
    <div class="replay-views">
      <Segmented
        label={texts.label}
        value={view}
        onChange={onView}
        options={VIEWS.map(value => ({ value, label: value === 'eyes' ? texts.eyes(node) : texts[value] }))}
      />
    </div>
  )
}
