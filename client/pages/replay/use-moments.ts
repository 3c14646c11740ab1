import { useMemo, useState } from 'preact/hooks'
import type { SimMs } from '#shared/sim/model/types.ts'
import {
  mergeBookmarks,
  recordedQuestions,
  saveBookmarks,
  loadBookmarks,
  adjacentTime,
  setBookmarkText,
  recordedBookmarks,
  toggleBookmark,
  embedBookmarks,
} from '../../model/replay/bookmarks.ts'
import type { RecordedQuestion, Bookmark } from '../../model/replay/bookmarks.ts'
import type { ReplayRound } from '../../model/replay/replay.ts'
import { texts as all } from '#text/replay'
import { useWindowEvent } from '../../components/hooks/use-window-event.ts'

const texts = all.moments

/** A round's bookmarks and questions, with operations on the bookmarks. */
export interface MomentsState {
  bookmarks: readonly Bookmark[]
  questions: readonly RecordedQuestion[]
  errorText: string
  toggle(ms: SimMs): void
  setText(bookmark: Bookmark, text: string): void
  remove(bookmark: Bookmark): void
  adjacentTime(ms: SimMs, direction: 1 | -1): SimMs | null
  /** Returns the recording's text with the local bookmarks embedded. */
  embedIn(text: string): string
}

/** Combines the recording's bookmarks with the local ones, which are stored under the round's digest. */
export function useMoments({ replayed }: ReplayRound): MomentsState {
  const { digest, recording } = replayed
  const recorded = useMemo(() => recordedBookmarks(recording), [recording])
  const questions = useMemo(() => recordedQuestions(recording), [recording])
  const [localBookmarks, setLocalBookmarks] = useState<readonly Bookmark[]>(() => loadBookmarks(digest))
  const [errorText, setErrorText] = useState('')
  // Each save writes the whole list, so it must include what other tabs have added.
  useWindowEvent('storage', ({ key }) => {
    if (key?.endsWith(digest) === true) setLocalBookmarks(loadBookmarks(digest))
  })
  const save = (next: readonly Bookmark[] | null): void => {
    if (next === null) return setErrorText(texts.full)
    setLocalBookmarks(next)
    setErrorText(saveBookmarks(digest, next) ? '' : texts.storageUnavailable)
  }
  const bookmarks = useMemo(() => mergeBookmarks(recorded, localBookmarks), [recorded, localBookmarks])
  return {
    bookmarks,
    questions,
    errorText,
    toggle: ms => save(toggleBookmark(localBookmarks, ms)),
    setText: (bookmark, text) => save(setBookmarkText(localBookmarks, bookmark, text)),
    remove: bookmark => save(localBookmarks.filter(other => other !== bookmark)),
    adjacentTime: (ms, direction) =>
      adjacentTime(
        [...bookmarks, ...questions].map(({ atMs }) => atMs),
        ms,
        direction,
      ),
    embedIn: text => embedBookmarks(text, recording, localBookmarks),
  }
}
