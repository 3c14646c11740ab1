import type { Post, Self } from './types.ts'

/** Threads of the chat. A customer may read a post on one side of a cut and answer it on the other. */

/** There are words for so many topics, and for so many posts under each other. */
export const TOPICS = 5
export const DEPTHS = 4
/** Among so many of the latest posts a thread with a gap is looked for. */
const RECENT_POSTS = 3

/** A post of a thread; or, without `post`, the place of one that has not arrived. */
export interface Line {
  id: string
  depth: number
  post: Post | null
  /** Some post above it has not arrived. */
  isHeld: boolean
}

const bare = ({ id, author, parent, thread, topic, depth }: Post): Post => ({
  id,
  author,
  parent,
  thread,
  topic,
  depth,
})

/** Whether the post that a reply answers is not among these. */
const isOrphanIn = (posts: readonly Post[], { parent }: Post): boolean =>
  parent !== null && !posts.some(({ id }) => id === parent)

/** The thread to which a post belongs. Each post is below its parent. */
export function threadOf(posts: readonly Post[], one: Post | undefined): Line[] {
  const thread = posts.filter(post => post.thread === one?.thread)
  const below = (parent: string | null, isHeld: boolean): Line[] =>
    thread
      .filter(post => post.parent === parent)
      .flatMap(post => [{ id: post.id, depth: post.depth, post: bare(post), isHeld }, ...below(post.id, isHeld)])
  const gaps = new Map(
    thread.filter(post => isOrphanIn(posts, post)).map(({ parent, depth }) => [parent ?? '', depth - 1]),
  )
  return [
    ...below(null, false),
    ...[...gaps].flatMap(([id, depth]) => [{ id, depth, post: null, isHeld: true }, ...below(id, true)]),
  ]
}

/** The thread that a reader comes for: the latest with a gap, or else the latest. */
export const openThread = ({ disk: { posts } }: Pick<Self, 'disk'>): Line[] =>
  threadOf(posts, posts.slice(-RECENT_POSTS).findLast(post => isOrphanIn(posts, post)) ?? posts.at(-1))

/** How many posts of the open thread are here, and wait for one that is not. */
export const heldCount = (self: Pick<Self, 'disk'>): number =>
  openThread(self).filter(({ post, isHeld }) => post !== null && isHeld).length
