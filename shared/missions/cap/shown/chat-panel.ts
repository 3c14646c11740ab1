import type { Panel } from '../../../sim/model/view/screen.ts'
import { openThread, threadOf } from '../chat.ts'
import type { Line } from '../chat.ts'
import type { Self } from '../types.ts'
import type { CapWords } from '../words/en.ts'

/** So many lines fit below the customers. */
const LINES_MAX = 4
/** A post that came after its reply stays in sight while it is among so many of the latest. */
const KEPT_POSTS = 6

/** The reply that has waited longest, below its post or the place of it: who saw it wait sees how that ends. */
function awaited({ disk: { posts } }: Self): Line[] {
  const reply = posts.find(({ parent }, at) => {
    const parentAt = posts.findIndex(({ id }) => id === parent)
    return parent !== null && (parentAt === -1 || (parentAt > at && parentAt >= posts.length - KEPT_POSTS))
  })
  return threadOf(posts, reply).filter(({ id }) => id === reply?.id || id === reply?.parent)
}

/** So many lines of a thread, from its gap or else its last ones, moved to the left edge. */
function excerpt(lines: readonly Line[], count: number): Line[] {
  const gapAt = lines.findIndex(({ post }) => post === null)
  const from = Math.max(0, Math.min(lines.length - count, gapAt === -1 ? Infinity : gapAt))
  const shown = lines.slice(from, from + count)
  const edge = Math.min(...shown.map(({ depth }) => depth))
  return shown.map(line => ({ ...line, depth: line.depth - edge }))
}

/** The thread that a reader would get, and above it a reply of another thread that had to wait. */
export function chatPanel(self: Self, say: CapWords['screen']['chat']): Panel {
  const open = openThread(self)
  const other = awaited(self).filter(({ id }) => !open.some(line => line.id === id))
  const lines = [...excerpt(other, other.length), ...excerpt(open, LINES_MAX - other.length)]
  return {
    kind: 'thread',
    title: say.title,
    note: lines.length === 0 ? say.empty : lines.some(({ isHeld }) => isHeld) ? say.held : null,
    posts: lines.map(({ id, depth, post, isHeld }) => ({
      key: id,
      depth,
      author: post === null ? null : (say.authors[post.author] ?? ''),
      text: post === null ? say.missing : (say.topics[post.topic]?.[post.depth] ?? ''),
      isHeld,
    })),
  }
}
