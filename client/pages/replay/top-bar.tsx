// The top of a replay: which round it is, its result, the projector, and the dialogs, which load on demand.

import { useMemo, useState } from 'preact/hooks'
import { formatClusterResult } from '#shared/describe/results.ts'
import { formatClock } from '#shared/i18n/format.ts'
import { topicHeading } from '#shared/lesson/topic-heading.ts'
import { displayedRound } from '#shared/recording/format.ts'
import type { Story } from '#shared/review/story/story.ts'
import { mayDownload } from '#shared/wire/recording-info.ts'
import type { ListedStint, RecordingInfo } from '#shared/wire/recording-info.ts'
import { texts } from '#text/replay'
import { texts as sequenceTexts } from '#text/sequence'
import { fetchRounds } from '../../api/rounds.ts'
import { LinkButton } from '../../components/controls.tsx'
import { ErrorBoundary } from '../../components/error-boundary.tsx'
import { lazyComponent, useLoaded } from '../../components/hooks/use-loaded.ts'
import { useMediaQuery } from '../../components/hooks/use-media-query.ts'
import { Button, FilePicker, Icon, TopBar } from '../../components/index.ts'
import { Menu } from '../../components/menu.tsx'
import { saveFigure } from '../../components/sequence/save.ts'
import { replayFragment } from '../../model/replay/address.ts'
import type { ReplayNavigator } from '../../model/replay/navigator.ts'
import type { Projection } from '../../model/replay/projection.ts'
import { describeDigest } from '../../model/replay/replay-text.ts'
import type { ReplayRound } from '../../model/replay/replay.ts'
import { enterFullScreen } from '../../navigation/full-screen.ts'
import { recordingStem } from '../../storage/document-name.ts'
import { findSavedClass, loadSavedClasses } from '../../storage/saved-classes.ts'
import type { SavedClass } from '../../storage/saved-classes.ts'
import { overviewOf } from './round-lanes.tsx'

const DIALOGS = ['share', 'export'] as const

const LazyResults = lazyComponent(async () => (await import('./results-dialog.tsx')).ResultsDialog)
const LazyAddToLesson = lazyComponent(async () => (await import('./add-to-lesson/dialog.tsx')).AddToLessonDialog)

/** A round on the replay page, and the ways to open another. */
export interface OpenedRound {
  round: ReplayRound
  /** The recording's id on the server; null for a local file. */
  id: string | null
  info?: RecordingInfo | null
  /** The story that the class discussed. */
  featured?: Story | null
  /** The recording's text. `name` is its file name. */
  text: string
  name: string
  projection: Projection
  onFile: (file: File) => void
  /** Opens another recording of the class, on a student's answers if they are given. */
  onRecording: (id: string, listed?: ListedStint) => void
}

interface ReplayTopBarProps extends OpenedRound {
  navigator: ReplayNavigator
  /** The open story, if any. */
  story: Story | null
  showsText: boolean
  onShowText: (showsText: boolean) => void
}

/** Names the round. Only a round of a class has a number and a cluster. The tooltip has the digest. */
function RoundName({ round: { replayed, mission } }: { round: ReplayRound }) {
  const { header } = replayed.recording
  const { name } = topicHeading(mission.id)
  return (
    <h1
      class="replay-name"
      title={describeDigest(replayed)}
      data-digest={replayed.digest}
      data-digest-ok={replayed.digestOk}
      data-facts={replayed.facts.length}
    >
      {isPlayedAlone(replayed) ? name : texts.which({ round: displayedRound(header), mission: name })}{' '}
      {header.whatIf !== undefined && (
        <small>{texts.whatIfOf({ clock: formatClock(header.whatIf.fromMs), text: header.whatIf.description })}</small>
      )}
    </h1>
  )
}

const isChallenge = ({ recording }: ReplayRound['replayed']): boolean => recording.header.settings.stage === 'challenge'

const isPlayedAlone = (replayed: ReplayRound['replayed']): boolean =>
  replayed.recording.header.settings.isSelfPaced === true || isChallenge(replayed)

/** Lets an instructor open another round of the class. */
function RoundSwitch({ info, onRecording }: OpenedRound) {
  const saved = findSavedClass(info?.classCode ?? '')
  const rounds = useLoaded(() => saved && fetchRounds(saved.code, saved.secret), [saved?.code])
  if (rounds === null || typeof rounds === 'string' || rounds.length < 2) return null
  return (
    <Menu class="replay-rounds" name={texts.tools.rounds} label={<Icon name="down" sizePx={14} />}>
      {rounds.map(
        ({ round, mission, clusters: [first] }) =>
          first && (
            <Button kind="quiet" pressed={first.id === info?.clusters[0]?.id} onClick={() => onRecording(first.id)}>
              {texts.which({ round, mission: topicHeading(mission).name })}
            </Button>
          ),
      )}
    </Menu>
  )
}

/** Goes to a recording of the same round, and there to a student's answers or else to the cluster's list. */
export function openList(
  { id, navigator, onRecording }: Pick<ReplayTopBarProps, 'id' | 'navigator' | 'onRecording'>,
  otherId: string,
  listed?: ListedStint,
): void {
  if (otherId !== id) onRecording(otherId, listed)
  else if (listed?.stint === undefined) navigator.chooseNode(listed?.node ?? null)
  else navigator.open(listed)
}

/** Names the cluster. An instructor can go to any cluster or student of the round. */
function ClusterSwitch(props: ReplayTopBarProps) {
  const { round, id, info } = props
  const { replayed } = round
  const { cluster } = replayed.recording.header
  if (isPlayedAlone(replayed)) return null
  if (info === null || info === undefined || info.clusters.length === 0) return <span>{cluster}</span>
  return (
    <Menu class="replay-clusters" buttonClass="button button-plain" label={cluster}>
      {info.clusters.map(other => (
        <div class="replay-cluster" role="group" aria-label={other.name}>
          <Button kind="quiet" pressed={other.id === id} onClick={() => openList(props, other.id)}>
            {other.name}
          </Button>
          {other.students.map(({ name, ...listed }) => (
            <Button kind="quiet" onClick={() => openList(props, other.id, listed)}>
              {listed.node}: <bdi>{name}</bdi>
            </Button>
          ))}
        </div>
      ))}
    </Menu>
  )
}

/** Returns the classes whose lessons a round can go to: its own, or all of this browser's if it belongs to none. */
function classesFor({ round, info = null }: OpenedRound): SavedClass[] {
  if (info === null) return isPlayedAlone(round.replayed) ? [] : loadSavedClasses()
  return loadSavedClasses().filter(({ code }) => code === info.classCode)
}

export function ReplayTopBar(props: ReplayTopBarProps) {
  const { round, id, info = null, text, navigator, story, projection, showsText } = props
  const [dialog, setDialog] = useState<(typeof DIALOGS)[number] | 'results' | 'add' | null>(null)
  const isRoundDialog = dialog === 'share' || dialog === 'export'
  const [firstClass, ...otherClasses] = useMemo(() => classesFor(props), [round, info])
  const dialogs = useLoaded(() => (isRoundDialog ? import('./dialogs.tsx') : undefined), [isRoundDialog])
  const RoundDialog = isRoundDialog ? dialogs?.ROUND_DIALOGS[dialog] : undefined
  const name = info === null ? props.name : `${recordingStem(info, round.replayed.recording.header)}.jsonl`
  const { step, showsDiagram } = navigator.position
  // In a narrow window, the round's name and result need the room.
  const isNarrow = useMediaQuery('(max-width: 79em)')
  const isProjected = projection.state.value !== 'off'
  const project = (): void => {
    navigator.reveal(false)
    projection.start(enterFullScreen)
  }
  const stem = name.replace(/\.\w+$/, '')
  const hasDiagram = story !== null || (showsDiagram && step === null)
  const saveOverview = async (format: 'svg' | 'png'): Promise<void> => {
    const { saveLanes } = await import('../../components/lanes/save.tsx')
    const { name: mission } = topicHeading(round.mission.id)
    const number = displayedRound(round.replayed.recording.header)
    const topic = isPlayedAlone(round.replayed) ? mission : texts.which({ round: number, mission })
    const title =
      round.result === null ? topic : texts.tools.lanesTitle({ topic, result: formatClusterResult(round.result) })
    await saveLanes(overviewOf(navigator, true), title, format, stem)
  }
  const save = (format: 'svg' | 'png'): void => {
    const svg = document.querySelector<SVGSVGElement>('.sequence-figure svg')
    if (svg !== null)
      void saveFigure(svg, format, step === null ? stem : `${stem}-${step + 1}`, story?.steps[step ?? -1])
  }
  const left = (
    <>
      <RoundName round={round} />
      <RoundSwitch {...props} />
      <ClusterSwitch {...props} />
      <p class="replay-result">
        {round.result !== null && !isChallenge(round.replayed) && <span>{formatClusterResult(round.result)}</span>}{' '}
        <LinkButton opensDialog onClick={() => setDialog('results')}>
          {texts.tools.results}
        </LinkButton>
      </p>
    </>
  )
  const addButton = firstClass !== undefined && (
    <Button kind={isNarrow ? 'quiet' : 'plain'} opensDialog onClick={() => setDialog('add')}>
      {texts.tools.addToLesson}
    </Button>
  )
  const right = (
    <>
      {!isNarrow && addButton}
      {(info === null ? !isPlayedAlone(round.replayed) : info.viewer !== 'student') && (
        <Button kind={isProjected ? 'light' : 'plain'} onClick={isProjected ? () => projection.stop() : project}>
          {isProjected ? texts.projector.stop : texts.projector.start}
        </Button>
      )}
      <Menu label={texts.tools.menu}>
        {isNarrow && addButton}
        <Button kind="quiet" onClick={() => props.onShowText(!showsText)}>
          {showsText ? sequenceTexts.showPicture : sequenceTexts.showText}
        </Button>
        {!hasDiagram &&
          (['svg', 'png'] as const).map(format => (
            <Button kind="quiet" onClick={() => void saveOverview(format)}>
              {texts.tools.saveLanes({ format: format.toUpperCase() })}
            </Button>
          ))}
        {hasDiagram &&
          (['svg', 'png'] as const).map(format => (
            <Button kind="quiet" onClick={() => save(format)}>
              {texts.tools.saveDiagram({ format: format.toUpperCase() })}
            </Button>
          ))}
        {DIALOGS.filter(item => item !== 'share' || mayDownload(info)).map(item => (
          <Button kind="quiet" opensDialog onClick={() => setDialog(item)}>
            {texts.tools[item]}
          </Button>
        ))}
        <FilePicker label={texts.open.other} kind="button button-quiet" onFile={props.onFile} />
      </Menu>
    </>
  )
  const onClose = (): void => setDialog(null)
  return (
    <>
      <TopBar left={left} right={right} />
      <ErrorBoundary resetKey={String(dialog)}>
        {dialog === 'results' && <LazyResults round={round} onClose={onClose} />}
        {dialog === 'add' && firstClass !== undefined && (
          <LazyAddToLesson navigator={navigator} id={id} classes={[firstClass, ...otherClasses]} onClose={onClose} />
        )}
        {RoundDialog && (
          <RoundDialog
            {...{ round, id, info, text, name, onClose }}
            isEarlierRound={round.replayed.version === 'other'}
            fragment={replayFragment(navigator.address)}
          />
        )}
      </ErrorBoundary>
    </>
  )
}
