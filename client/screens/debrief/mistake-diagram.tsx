// The sequence diagram of a mistake, as the replay draws it. Few debriefs need it, so it is loaded on demand.

import { useMemo, useRef } from 'preact/hooks'
import { recordingEndMs } from '#shared/recording/format.ts'
import type { Recording } from '#shared/recording/format.ts'
import type { RoundEvaluation } from '#shared/review/debrief/debrief.ts'
import type { MissedMessage } from '#shared/review/debrief/missed-message.ts'
import type { Review } from '#shared/review/debrief/reviews.ts'
import type { Mission } from '#shared/sim/model/mission.ts'
import { wholeOf } from '#shared/sim/model/view/sequence.ts'
import { useSize } from '../../components/hooks/use-size.ts'
import { SequenceFigure } from '../../components/sequence/figure.tsx'
import { ReplayDiagrams } from '../../model/replay/diagram.ts'

interface MistakeDiagramProps {
  mission: Mission
  recording: Recording
  evaluation: RoundEvaluation
  review: Review
  /** It is drawn however little room there is. */
  missed: MissedMessage
}

/** Shows the messages around a student's mistake, and marks no other node's answers. It fills its container. */
export function MistakeDiagram({ mission, recording, evaluation, review, missed }: MistakeDiagramProps) {
  const frame = useRef<HTMLDivElement>(null)
  const { width, height } = useSize(frame)
  const diagrams = useMemo(() => {
    const { results, checkpoints } = evaluation
    const { facts } = results.trace
    const endMs = recordingEndMs(recording)
    const violations = facts.filter(fact => fact.kind === 'violated')
    const replayed = { mission, recording, endMs, facts, violations, ...(checkpoints && { checkpoints }) }
    return new ReplayDiagrams({ mission, evaluation: results, endMs, replayed })
  }, [mission, recording, evaluation])
  const { source } = review
  const diagram = useMemo(() => {
    if (source === null || width === 0) return null
    // The rest of its broadcast comes with it, which would otherwise seem to have skipped those nodes.
    const { trace } = evaluation.results
    const { action } = trace.messageOf(missed.message) ?? {}
    const broadcast = trace.messages.filter(message => message.action === action).map(({ sent }) => sent)
    return diagrams.drawDecision({ ...review.getMoment(), source }, { width, height }, broadcast)
  }, [diagrams, review, width, height])
  return (
    <div class="sequence-figure" ref={frame}>
      {diagram && <SequenceFigure view={wholeOf(diagram)} ownNode={source?.node} isCompact />}
    </div>
  )
}
