import type { ComponentChildren } from 'preact'
import { useEffect, useRef, useState } from 'preact/hooks'
import { topicHeading } from '#shared/lesson/topic-heading.ts'
import { clusterInfoOf } from '#shared/sim/create-world.ts'
import { LinkButton } from '../../components/controls.tsx'
import { Icon } from '../../components/icon.tsx'
import { SampleBoard } from '../../components/mission-stage/sample-board.tsx'
import { FogPanel } from '../../components/stage/fog-panel.tsx'
import { NodeGlyph } from '../../components/stage/glyphs.tsx'
import { createPracticeRound } from '../../solo/solo-game.ts'
import type { SoloChoice } from '../../solo/solo-game.ts'
import { texts as coachTexts } from '#text/coach'
import { texts as playTexts } from '#text/play'
import { texts } from '#text/solo'
import { useCoach } from '../../screens/coach/use-coach.tsx'
import { briefingOf, StageBriefing, StageNews } from '../../components/mission-stage/stage-briefing.tsx'
import { nameOfRound } from '../../solo/choice-url.ts'
import './solo-briefing.css'

const CLEARINGS = [{ x: 0.5, y: 0.5, radius: 1.1, clearFraction: 0.6 }] as const

/** Returns the node that the student will play, and its role if the mission has roles. */
function studentPlaceOf(choice: SoloChoice): { node: string; role: string | undefined } {
  const round = createPracticeRound(choice)
  const { nodes, roles } = clusterInfoOf(choice.mission, round)
  const node = nodes[round.settings.playedBy.indexOf('student')] ?? ''
  return { node, role: roles?.[node] }
}

interface SoloBriefingProps {
  choice: SoloChoice
  /** Starts the round, which does not exist until then. */
  onGo: () => void
  /** The link that leaves without playing. */
  back: ComponentChildren
}

/**
 * The screen before a solo or homework round: the goal, the brief and the student's node. Before a
 * student's first round in a mission and role, Go leads through the coach.
 */
export function SoloBriefing({ choice, onGo, back }: SoloBriefingProps) {
  const { mission, level, position } = choice
  const { node, role } = studentPlaceOf(choice)
  const { title, brief } = briefingOf(mission, choice)
  const goButton = useRef<HTMLButtonElement>(null)
  const [isReady, setReady] = useState(false)
  const coach = useCoach(mission, { node, role }, isReady ? 'first-time' : 'on-request', choice)
  const isCoaching = coach.screen !== null
  useEffect(() => {
    if (isCoaching) return
    if (isReady) return onGo()
    scrollTo(0, 0)
    goButton.current?.focus({ preventScroll: true })
  }, [isReady, isCoaching])
  if (isCoaching || isReady) return coach.screen
  return (
    <div class="solo-briefing">
      <FogPanel clearings={CLEARINGS}>
        <main class={position === undefined ? 'has-board' : undefined}>
          {back}
          <p class="solo-briefing-mission">
            {topicHeading(mission.id).name} · {nameOfRound(choice)}
          </p>
          <h1>{position === undefined ? mission.play.goal : title}</h1>
          <StageNews mission={mission} round={choice} />
          <p id="solo-briefing-text">{brief}</p>
          <StageBriefing mission={mission} round={choice} />
          {choice.isSelfPaced !== true && (
            <p class="stage-note">
              <b>{texts.briefing.runningClock}</b>
            </p>
          )}
          {/* The sample would contradict a start position, which has other logs, lists or generals. */}
          {position === undefined && (
            <div class="solo-briefing-board" aria-hidden="true">
              <SampleBoard mission={mission} ownNode={node} role={role} />
            </div>
          )}
          <div class="solo-briefing-role">
            <NodeGlyph glyph={node} isOwn sizePx={72} />
            <p>
              <b>{playTexts.youAre({ node })}</b>{' '}
              {mission.lesson.roles?.[role ?? '']?.description ?? texts.briefing.bots}{' '}
              {level !== 'L2' && playTexts.levels[level]}
            </p>
          </div>
          <button
            type="button"
            class="button button-primary"
            ref={goButton}
            aria-describedby="solo-briefing-text"
            onClick={() => setReady(true)}
          >
            <Icon name="play" />
            <span>{texts.briefing.go}</span>
          </button>
          {coach.isRepeat && coach.open !== null && (
            <LinkButton onClick={coach.open}>{coachTexts.openAgain}</LinkButton>
          )}
        </main>
      </FogPanel>
    </div>
  )
}
