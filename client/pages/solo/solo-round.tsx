import { useEffect, useMemo, useState } from 'preact/hooks'
import type { ComponentChildren } from 'preact'
import { useWakeLock } from '../../components/hooks/use-wake-lock.ts'
import { texts } from '#text/solo'
import { topicHeading } from '#shared/lesson/topic-heading.ts'
import { encodeRecording } from '#shared/recording/format.ts'
import { findStartPosition } from '#shared/sim/model/start-position.ts'
import { RoundScreen } from '../../screens/round/round.tsx'
import { MissionConceptCardLinks } from '../../components/cards/card-links.tsx'
import { Button } from '../../components/controls.tsx'
import { Notice } from '../../components/notice.tsx'
import { SheetLinks } from '../../components/sheets/sheet-links.tsx'
import { openReplay } from '../../navigation/open-replay.ts'
import { sheetPath } from '../../navigation/sheet-address.ts'
import { fileStem } from '../../storage/document-name.ts'
import { handOverRecording } from '../../storage/hand-over.ts'
import { saveFile } from '../../storage/save-file.ts'
import type { SoloGame, SoloChoice } from '../../solo/solo-game.ts'
import type { CourseStanding } from '../../screens/debrief/closing-card.tsx'
import { RoundThenDebrief } from '../../screens/debrief/round-then-debrief.tsx'
import { StudentDebrief } from '../../screens/debrief/student-debrief.tsx'
import { SiteHeader } from '../../components/index.ts'
import type { MenuItem } from '../../screens/round/menu.tsx'
import { saveRound } from '../../solo/saved-round.ts'
import './solo.css'

interface SoloRoundProps extends SoloDebriefProps {
  /** Called when the page is hidden or about to unload. */
  onSave?: (solo: SoloGame) => void
  /** If set, the round cannot be ended early, but only given up. */
  onGiveUp?: () => void
}

/** A solo round, followed by its debrief. */
export function SoloRound({ solo, onSave = saveRound, onGiveUp, ...debriefProps }: SoloRoundProps) {
  const { game, link } = solo
  const lobby = link.lobby.value
  const seat = game.student.round.seat.value
  useWakeLock(!solo.isOver.value)
  useEffect(() => () => game.close(), [game])
  // Pause and save when the tab is hidden: no bot takes over in solo play, and the browser may discard the tab.
  useEffect(() => {
    const pauseAndSave = (): void => {
      if (!link.lobby.peek().paused && !solo.isOver.peek()) link.pause(true)
      onSave(solo)
    }
    const controller = new AbortController()
    document.addEventListener('visibilitychange', () => document.hidden && pauseAndSave(), controller)
    addEventListener('pagehide', pauseAndSave, controller)
    return () => controller.abort()
  }, [solo])
  const end: MenuItem = onGiveUp
    ? { icon: 'cross', label: texts.giveUp, note: texts.giveUpNote, onPress: onGiveUp }
    : { icon: 'cross', label: texts.end, onPress: () => link.end() }
  const controls = { ...link, end, pacing: link.pacing.value }
  const isOver = solo.isOver.value
  const wasEndedEarly = isOver && link.sim.world.nowMs < lobby.durationMs
  return (
    <RoundThenDebrief
      key={solo}
      round={seat && <RoundScreen game={game} lobby={lobby} seat={seat} solo={controls} isOver={isOver} />}
      debrief={isOver ? <SoloDebrief solo={solo} {...debriefProps} /> : null}
      skipsWait={wasEndedEarly}
    />
  )
}

interface SoloDebriefProps {
  solo: SoloGame
  /** If set, the last screen offers to play again. `choice` is the same round, with the same seed. */
  onAgain?: (choice: SoloChoice) => void
  /** The main button of the last screen. */
  nextButton: ComponentChildren
  /** Buttons in the top bar that lead away from this round. */
  navButtons: ComponentChildren
  /** A further button, for the closing card. */
  extraButton?: ComponentChildren
  course?: CourseStanding
  /** Takes the place of the stars, as in `StudentDebriefProps`. */
  grade?: ComponentChildren
  /** Whether to link to worksheets. False for homework, which has worksheets of its own. */
  offersSheets?: boolean
}

/** The debrief of a round that ran in this page. */
function SoloDebrief({
  solo,
  onAgain,
  nextButton,
  navButtons,
  extraButton,
  course,
  grade,
  offersSheets = true,
}: SoloDebriefProps) {
  const { choice } = solo
  const { mission, previousStars } = choice
  const recording = useMemo(() => solo.partialRecording(), [solo])
  const [errorText, setErrorText] = useState<string | null>(null)
  const recordingText = (): string => encodeRecording(solo.recording())
  const watchReplay = async (hash: string): Promise<void> => {
    const errorCode = await openReplay(recordingText(), hash, recording.header.nodes[solo.seat])
    if (errorCode !== null) setErrorText(texts[errorCode])
  }
  const save = (): void =>
    saveFile(`${fileStem('', [mission.id, String(choice.seed)])}.jsonl`, [recordingText()], 'application/jsonl')
  const title = findStartPosition(mission, choice.position)?.title ?? topicHeading(mission.id).name
  return (
    <>
      <StudentDebrief
        mission={mission}
        recording={recording}
        seat={solo.seat}
        liveEvaluation={solo.evaluation}
        names={{}}
        previousStars={previousStars}
        topBar={<SiteHeader homeClass="solo-home" left={<h1>{title}</h1>} right={navButtons} />}
        course={course}
        grade={grade}
        nextSteps={
          <>
            {nextButton}
            {onAgain !== undefined && (
              <Button icon="again" onClick={() => onAgain({ ...choice, previousStars: solo.stars() })}>
                {texts.playAgain}
              </Button>
            )}
          </>
        }
        extras={
          <>
            <MissionConceptCardLinks mission={mission.id} />
            {offersSheets && (
              <SheetLinks
                mission={mission.id}
                pathOf={sheet => sheetPath({ sheet, isHandedOver: true })}
                onFollow={() => handOverRecording(recordingText())}
              />
            )}
            <p>
              <Button icon="save" onClick={save}>
                {texts.save}
              </Button>
            </p>
            {extraButton && <p>{extraButton}</p>}
          </>
        }
        onReplay={hash => void watchReplay(hash)}
      />
      {errorText !== null && (
        <div class="play-banner">
          <Notice kind="error">{errorText}</Notice>
        </div>
      )}
    </>
  )
}
