import { useState } from 'preact/hooks'
import { lazyComponent } from '../../../components/hooks/use-loaded.ts'
import { Button, SegmentedControl } from '../../../components/index.ts'
import { texts as allTexts } from '#text/between-rounds'
import { texts as sessionTexts } from '#text/session'
import { texts as voteTexts } from '#text/vote'
import { openPoll } from '../lesson/poll/open-poll.ts'
import { SessionPlansButton, SessionStrip, ShortenControls } from '../session/strip.tsx'
import { MissionField } from '../setup/mission-field.tsx'
import { selectMission } from '../setup/round-setup.ts'
import { SetupForm } from '../setup/setup.tsx'
import { StageField } from '../setup/stage-field.tsx'
import type { SessionProps } from '../state/session.ts'
import type { PlayedRound } from './played-round.ts'
import { DiscussionQuestions, ResultDetails } from './result-details.tsx'
import { SlidePicker } from './slide-picker.tsx'

const texts = allTexts.drawer

type Section = keyof typeof texts.sections

interface DrawerProps extends SessionProps {
  played: PlayedRound | null
  /** The lobby has its own controls for the lesson, the mission and the stage. */
  isInLobby?: boolean
}

/** The contents of the Advanced drawer outside a round: a row of tools, and one section at a time. */
export function BetweenRoundsDrawer(props: DrawerProps) {
  const { session, lobby } = props
  const sections: readonly Section[] = [
    ...(lobby.phase === 'debrief' ? (['results', 'questions'] as const) : []),
    ...(lobby.shortLessonTopic ? [] : (['round'] as const)),
    'lesson',
  ]
  const [chosen, setChosen] = useState<Section | null>(null)
  const section = sections.find(candidate => candidate === chosen) ?? sections[0] ?? 'round'
  return (
    <>
      <div class="advanced-tools">
        <SegmentedControl
          label={texts.label}
          value={section}
          onChange={setChosen}
          options={sections.map(value => ({ value, label: texts.sections[value] }))}
        />
        {!props.isInLobby && <SessionPlansButton session={session} />}
        <Button kind="quiet" icon="help" opensDialog onClick={() => openPoll(session)}>
          {session.question.value === null ? voteTexts.key : voteTexts.voteButton}
        </Button>
      </div>
      <div class={`advanced-section drawer-${section}`} role="group" aria-label={texts.sections[section]} tabIndex={0}>
        <SectionContent section={section} {...props} />
      </div>
    </>
  )
}

function SectionContent({ section, played, isInLobby, ...props }: DrawerProps & { section: Section }) {
  const { session, lobby } = props
  const running = session.runningPlan.value
  switch (section) {
    case 'results':
      return played && <ResultDetails session={session} played={played} />
    case 'questions':
      return played && <DiscussionQuestions session={session} mission={played.mission} />
    case 'round':
      return (
        <>
          {!isInLobby && running === null && (
            <>
              <MissionField current={lobby.missionId} onChoose={missionId => selectMission(props, missionId)} />
              <StageField {...props} />
            </>
          )}
          <SetupForm {...props} />
          {lobby.phase === 'debrief' && running === null && (
            <Button iconAfter="right" onClick={() => void session.command({ kind: 'brief' })}>
              {sessionTexts.next.brief}
            </Button>
          )}
        </>
      )
    case 'lesson':
      return (
        <>
          {running !== null && <SessionStrip {...props} />}
          {running !== null && <ShortenControls {...props} running={running} />}
          <SlidePicker onShow={slide => void session.command({ kind: 'show', slide })} />
          {lobby.shown?.slide.kind === 'card' && <LazyCardTools {...props} />}
        </>
      )
  }
}

/** Loaded on demand, to keep the cards out of the initial bundle. */
const LazyCardTools = lazyComponent(async () => (await import('./notes.tsx')).ConceptCardTools)
