// The page of a replayed round. It opens on the story. "All messages" and the dialogs load on demand.

import { useMemo, useState } from 'preact/hooks'
import { formatClusterResult } from '#shared/describe/results.ts'
import { formatClock } from '#shared/i18n/format.ts'
import { topicHeading } from '#shared/lesson/topic-heading.ts'
import { displayedRound } from '#shared/recording/format.ts'
import type { Story } from '#shared/review/story/story.ts'
import type { RecordingInfo } from '#shared/wire/recording-info.ts'
import { texts } from '#text/replay'
import { currentFragment } from '../../boot/query-copy.ts'
import { useLoaded } from '../../components/hooks/use-loaded.ts'
import {
  Button,
  FilePicker,
  InvariantStatusIcon,
  NewTabLink,
  SegmentedControl,
  TopBar,
} from '../../components/index.ts'
import { Menu } from '../../components/menu.tsx'
import { enterFullScreen } from '../../navigation/full-screen.ts'
import { pathTo } from '../../navigation/paths.ts'
import { recordingStem } from '../../storage/document-name.ts'
import { findReplayStart, fragmentOf } from '../../model/replay/replay-start.ts'
import { describeDigest, replayWarnings } from '../../model/replay/replay-text.ts'
import type { ReplayRound } from '../../model/replay/replay.ts'
import { StoryView, useStory } from './story.tsx'
import { useMoments } from './use-moments.ts'
import { ErrorBoundary } from '../../components/error-boundary.tsx'

const TABS = ['story', 'allMessages'] as const
const DIALOGS = ['share', 'export'] as const

interface RoundPageProps {
  round: ReplayRound
  /** The recording's id on the server; null for a local file. */
  id: string | null
  info?: RecordingInfo | null
  /** The story that the class discussed. */
  featured?: Story | null
  /** The recording's text. `name` is its file name. */
  text: string
  name: string
  onFile: (file: File) => void
}

/** Names the round and its result. The tooltip has the digest. */
function RoundName({ round: { replayed, mission, result } }: { round: ReplayRound }) {
  const { header } = replayed.recording
  return (
    <h1
      class="replay-name"
      title={describeDigest(replayed)}
      data-digest={replayed.digest}
      data-digest-ok={replayed.digestOk}
      data-facts={replayed.facts.length}
    >
      {texts.which({ cluster: header.cluster, round: displayedRound(header), mission: topicHeading(mission.id).name })}{' '}
      {result !== null && <small>{formatClusterResult(result)}</small>}
      {header.whatIf !== undefined && (
        <small>{texts.whatIfOf({ clock: formatClock(header.whatIf.fromMs), text: header.whatIf.description })}</small>
      )}
    </h1>
  )
}

function Warnings({ round, isUnknown }: { round: ReplayRound; isUnknown: boolean }) {
  const warnings = [...replayWarnings(round.replayed), ...(isUnknown ? [texts.story.unknown] : [])]
  if (warnings.length === 0) return null
  return (
    <div class="replay-warnings" role="alert">
      {warnings.map(warning => (
        <p key={warning}>
          <InvariantStatusIcon state="broken" sizePx={18} />
          {warning}
        </p>
      ))}
    </div>
  )
}

export function RoundPage({ round, id, info = null, featured = null, text, name: fileName, onFile }: RoundPageProps) {
  const start = useMemo(() => findReplayStart(round, currentFragment(), featured), [round])
  const state = useStory(round, start)
  const moments = useMoments(round)
  const [tab, setTab] = useState<(typeof TABS)[number]>(start.opensAllMessages ? 'allMessages' : 'story')
  const [dialog, setDialog] = useState<(typeof DIALOGS)[number] | null>(null)
  const allMessages = useLoaded(
    () => (tab === 'allMessages' ? import('./all-messages/all-messages.tsx') : undefined),
    [tab],
  )
  const dialogs = useLoaded(() => (dialog === null ? undefined : import('./dialogs.tsx')), [dialog])
  const name = info === null ? fileName : `${recordingStem(info, round.replayed.recording.header)}.jsonl`
  const stem = name.replace(/\.\w+$/, '')
  const labelledMs = tab === 'story' ? state.linkedMs : null
  const RoundDialog = dialog && dialogs?.ROUND_DIALOGS[dialog]
  return (
    <div class="replay">
      <TopBar
        left={<RoundName round={round} />}
        right={
          <>
            <SegmentedControl
              label={texts.title}
              value={tab}
              onChange={setTab}
              options={TABS.map(value => ({
                value,
                label:
                  value === 'allMessages' && labelledMs !== null
                    ? texts.tabs.allMessagesAt({ atMs: labelledMs })
                    : texts.tabs[value],
              }))}
            />
            <Menu label={texts.tools.menu}>
              {DIALOGS.map(item => (
                <Button kind="quiet" opensDialog onClick={() => setDialog(item)}>
                  {texts.tools[item]}
                </Button>
              ))}
              {id !== null && (
                <NewTabLink class="button button-quiet" href={pathTo(`/report/${id}`)}>
                  {texts.tools.report}
                </NewTabLink>
              )}
              {document.fullscreenEnabled && (
                <Button kind="quiet" onClick={enterFullScreen}>
                  {texts.tools.fullScreen}
                </Button>
              )}
              <FilePicker label={texts.open.other} kind="button button-quiet" onFile={onFile} />
            </Menu>
          </>
        }
      />
      <Warnings round={round} isUnknown={state.isUnknown} />
      <main>
        <ErrorBoundary key={tab}>
          {tab === 'story' && <StoryView round={round} state={state} name={stem} />}
          {tab === 'allMessages' && allMessages && (
            <allMessages.AllMessagesView round={round} start={start} story={state} moments={moments} name={stem} />
          )}
        </ErrorBoundary>
      </main>
      {RoundDialog && (
        <ErrorBoundary>
          <RoundDialog
            round={round}
            id={id}
            info={info}
            fragment={fragmentOf(state.incident)}
            text={moments.embedIn(text)}
            name={name}
            onClose={() => setDialog(null)}
          />
        </ErrorBoundary>
      )}
    </div>
  )
}
