// Loads the recordings that no server has. Each is stored in the browser, and has an address, before it is shown.

import { recordingChecksum } from '#shared/recording/format.ts'
import { texts as replayTexts } from '#text/replay'
import { texts } from '#text/replay-address'
import { currentFragment } from '../../boot/query-copy.ts'
import { localPath, parseLocalQuery } from '../../navigation/local-address.ts'
import { findRecording, storeRecording } from '../../storage/stored-recordings.ts'
import { loadRecordingFile, loadRecordingText } from './load.ts'
import type { OnState } from './load.ts'

/** Up to version 3.0, this parameter marked a round that only its tab had. Its value was the reader's node. */
const HANDED_PARAM = 'handed'

/** Passes on every state but `ready`, which the caller reports. */
const untilReady =
  (onState: OnState): OnState =>
  state => {
    if (state.state !== 'ready') onState(state)
  }

/** Returns why this page's address names no recording, or null if it was not meant to. */
export function explainUnusableAddress(): string | null {
  const query = new URLSearchParams(location.search)
  if (['recording', 'class'].some(name => query.has(name))) return texts.damaged
  return query.has(HANDED_PARAM) || currentFragment() !== '' ? texts.unnamed : null
}

/** Replays the recording with this checksum, or says that this browser lacks it. Never rejects. */
export async function loadLocalRecording(checksum: string, onState: OnState, signal: AbortSignal): Promise<void> {
  onState({ state: 'fetching', statusText: replayTexts.fetching({ percent: 0 }) })
  const file = await findRecording(checksum)
  if (file === null) return onState({ state: 'failed', statusText: texts.missing, canRetry: false })
  await storeRecording(checksum, file)
  await loadRecordingText(file.text, file.name, onState, signal)
}

/**
 * Replays a file, and adds its address to the history. With `isForAddress`, the file stands in for the round of the
 * page's address: it opens at that moment, and is refused if the address names another recording. Never rejects.
 */
export async function loadChosenFile(
  file: File,
  isForAddress: boolean,
  onState: OnState,
  signal: AbortSignal,
): Promise<void> {
  const loaded = await loadRecordingFile(file, untilReady(onState), signal)
  if (loaded === null) return
  const checksum = recordingChecksum(loaded.text)
  const named = parseLocalQuery(location.search)?.checksum
  if (isForAddress && named !== undefined && named !== checksum)
    return onState({ state: 'failed', statusText: texts.otherRound, canRetry: false, isOtherRound: true })
  await storeRecording(checksum, { text: loaded.text, name: loaded.name })
  if (signal.aborted) return
  if (named !== checksum) {
    const ownNode = new URLSearchParams(location.search).get(HANDED_PARAM) || undefined
    history.pushState(
      null,
      '',
      isForAddress ? localPath({ checksum, ownNode }, currentFragment()) : localPath({ checksum }),
    )
  }
  onState(loaded)
}
