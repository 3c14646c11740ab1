// What the briefings of solo play, a class and the projector view say about a round's stage.

import { topicHeading } from '#shared/lesson/topic-heading.ts'
import type { Mission } from '#shared/sim/model/mission.ts'
import { startsCooperatively } from '#shared/sim/model/stages.ts'
import { findStartPosition } from '#shared/sim/model/start-position.ts'
import type { PlayedBy, Stage } from '#shared/sim/model/types.ts'
import { texts } from '#text/stages'
import { Icon } from '../icon.tsx'

interface BriefedRound {
  stage?: Stage | undefined
  position?: string | undefined
  isSelfPaced?: boolean
  /** Whether the round has other faults than the mission's plan, or none. */
  lacksMissionFaults?: boolean
}

/** Returns the title and the brief of a round: those of its start position or else its mission. */
export function briefingOf(mission: Mission, { position }: BriefedRound): { title: string; brief: string } {
  return (
    findStartPosition(mission, position) ?? { title: topicHeading(mission.id).question, brief: mission.lesson.brief }
  )
}

interface StageProps {
  mission: Mission
  round: BriefedRound
}

/** Who will play each seat of the clusters that a briefing is for. */
type BriefedClusters = readonly (readonly PlayedBy[])[]

/** Says what a stage changes. A briefing shows it first, because the class has read the mission's brief before. */
export function StageNews({ mission, round, clusters = [] }: StageProps & { clusters?: BriefedClusters }) {
  const { stage, position, isSelfPaced } = round
  if (stage === undefined || stage === 'challenge' || isSelfPaced) return null
  const isCooperative = clusters.some(playedBy => startsCooperatively(mission, { stage, position, playedBy }))
  const { cooperativeNote, unguidedNote } = mission.lesson
  const [lead, rest] = [
    isCooperative ? cooperativeNote : stage === 'unguided' && unguidedNote,
    stage === 'unguided' && texts.unguided,
  ].filter(Boolean)
  if (lead === undefined) return null
  return (
    <div class="stage-news">
      <h2>{texts.news[stage]}</h2>
      <p>
        <b>{lead}</b>
        {rest && ` ${rest}`}
      </p>
    </div>
  )
}

/** Says that time will stop for the student, or that the mission's fault plan has an adversary. */
export function StageBriefing({ mission, round }: StageProps) {
  const { stage, position, isSelfPaced } = round
  if (stage === undefined) return null
  if (isSelfPaced)
    return (
      <p class="stage-note">
        {texts.selfPaced.briefing} {stage === 'unguided' && mission.lesson.unguidedNote}
      </p>
    )
  if (round.lacksMissionFaults) return null
  const steps = findStartPosition(mission, position)?.faultPlan ?? mission.stages[stage]?.plans.flat() ?? []
  const hasAdversary = steps.some(step => step.do === 'fault' && step.type === 'adversary')
  return hasAdversary ? <p class="stage-note">{texts.adversary}</p> : null
}

/** Asks students who share a cluster not to tell each other what their nodes cannot know. */
export function SilenceRequest({ clusters }: { clusters: BriefedClusters }) {
  const hasClassmates = clusters.some(playedBy => playedBy.filter(player => player === 'student').length > 1)
  if (!hasClassmates) return null
  return (
    <p class="silence-request">
      <Icon name="mute" /> {texts.silence}
    </p>
  )
}
