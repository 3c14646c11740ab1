import type { NodeId } from '#shared/sim/model/types.ts'
import { SegmentedControl } from '../../../components/index.ts'
import { texts as all } from '#text/replay'

const texts = all.views

/** The views that can fill the main area. `eyes` is the screen of one node's student. */
export const MAIN_VIEW_KINDS = ['diagram', 'stage', 'eyes'] as const
export type MainViewKind = (typeof MAIN_VIEW_KINDS)[number]

/** Selects the main view. `node` is the node whose screen the student view shows. */
export function ViewSwitch({
  view,
  node,
  onView,
}: {
  view: MainViewKind
  node: NodeId
  onView: (view: MainViewKind) => void
}) {
  return (
    <div class="replay-views">
      <SegmentedControl
        label={texts.label}
        value={view}
        onChange={onView}
        options={MAIN_VIEW_KINDS.map(value => ({
          value,
          label: value === 'eyes' ? texts.eyes({ node }) : texts[value],
        }))}
      />
    </div>
  )
}
