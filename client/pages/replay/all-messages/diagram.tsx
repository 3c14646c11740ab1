import { useMemo } from 'preact/hooks'
import { itemsOf } from '#shared/analysis/incidents/involvement.ts'
import type { NodeId } from '#shared/sim/model/types.ts'
import { arrowIdsOf, requestIdOf } from '#shared/review/story/diagram.ts'
import type { Story } from '#shared/review/story/story.ts'
import { texts as all } from '#text/replay'
import { Button } from '../../../components/index.ts'
import { SequenceFigure } from '../../../components/sequence/figure.tsx'
import { drawPage, paginate, traceOf } from '../../../model/replay/diagram-pages.ts'
import { useReplayKeys } from '../keys.ts'
import type { CursorViewProps } from './use-cursor.ts'

const texts = all.allMessages

/** The page of the round's sequence diagram on which the cursor is, with the current event emphasized. */
export function PagedDiagram({
  round,
  cursor,
  node,
  story,
  ...figure
}: CursorViewProps & { story: Story | null; ownNode: NodeId | null; showsText: boolean }) {
  const trace = useMemo(() => traceOf(round), [round])
  const pages = useMemo(() => paginate(trace, node), [trace, node])
  const index = pages.findLastIndex(({ from }) => from <= Math.max(0, cursor.index))
  const page = pages[index]
  const diagram = useMemo(() => page && drawPage(round, trace, page, story), [page, story])
  const { messages, requests } = itemsOf(trace, trace.facts.slice(cursor.index, cursor.index + 1))
  const focus = cursor.playing
    ? []
    : [...messages.flatMap(({ sent }) => arrowIdsOf(trace, sent)), ...requests.map(requestIdOf)]
  const turn = (step: 1 | -1) => (): void => {
    const next = pages[index + step]
    if (next !== undefined) cursor.goTo(next.from)
  }
  useReplayKeys({ PageUp: turn(-1), PageDown: turn(1) })
  return (
    <div class="all-messages-diagram">
      {diagram && (
        <SequenceFigure
          view={{ diagram, untilMs: cursor.playing ? cursor.nowMs : diagram.toMs, focus, covered: [] }}
          {...figure}
        />
      )}
      <div class="all-messages-pages">
        <Button kind="quiet" icon="left" disabledReason={index === 0 ? texts.noPage : null} onClick={turn(-1)}>
          {texts.earlier}
        </Button>
        <span class="quiet">
          {texts.page({
            n: index + 1,
            count: pages.length,
            fromMs: page?.subjects[0]?.atMs ?? 0,
            toMs: page?.subjects.at(-1)?.atMs ?? round.endMs,
          })}
        </span>
        <Button
          kind="quiet"
          iconAfter="right"
          disabledReason={index === pages.length - 1 ? texts.noPage : null}
          onClick={turn(1)}
        >
          {texts.later}
        </Button>
      </div>
    </div>
  )
}
