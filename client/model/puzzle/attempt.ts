// A player's attempt at one puzzle: the attack, its undo history, the hints and the stars.

import { computed, signal } from '@preact/signals'
import type { Game } from '#shared/puzzles/game.ts'
import { encodeMove, isNodeMove, needsSecondTraitor } from '#shared/puzzles/moves.ts'
import type { Attack, MessageMove, Move, NodeMove } from '#shared/puzzles/moves.ts'
import { drawAttack } from '#shared/puzzles/picture.ts'
import { checkAttack, decodeOffered, withoutNeedlessMoves } from '#shared/puzzles/run.ts'
import type { AttackError } from '#shared/puzzles/run.ts'
import { findNearMiss } from '#shared/puzzles/verdict.ts'
import type { SimMs } from '#shared/sim/model/types.ts'
import { loadPuzzleProgress, updatePuzzleProgress } from '../../storage/progress.ts'

/**
 * The moves with which an attempt opens. `saved`: the last attempt in this browser. `old`: an attack that won before
 * the patch or the fix, and whether it came from a link. `address`: one from a link, which may be another person's.
 */
export type Opening =
  | { from: 'saved' }
  | { from: 'old'; codes: readonly string[]; isBorrowed: boolean }
  | { from: 'address'; codes: readonly string[] }

/** A win earns one star, and one more for each of these. */
export interface Merits {
  isShortest: boolean
  isUnaided: boolean
}

export const starsFor = ({ isShortest, isUnaided }: Merits): number => 1 + Number(isShortest) + Number(isUnaided)

const isSame = (a: Move, b: Move): boolean => encodeMove(a) === encodeMove(b)

/**
 * What the player must be told about the last edit. `outOfMoves`, `sameMessage` and `secondTraitor` say why it was
 * refused. `removed` says that it made an earlier move pointless, which is therefore gone.
 */
type EditNotice = 'outOfMoves' | 'sameMessage' | 'secondTraitor' | 'removed'

export class Attempt {
  readonly game: Game
  /** Why the attack in the address was not opened, or null. */
  readonly addressError: AttackError | null = null
  /** Where the attack came from. Null once the player has edited it. */
  readonly origin = signal<Opening['from'] | 'hint' | null>(null)
  readonly notice = signal<EditNotice | null>(null)
  /** How many hints were taken. The first is a sentence, and each further one places a move. */
  readonly hintCount = signal(0)
  readonly #history = signal<readonly Attack[]>([])
  readonly #attack = signal<Attack>([])
  /** The attack while a fault is being dragged. */
  readonly #preview = signal<Attack | null>(null)
  /** The moves that came from a link, also after a drag. An equal move that the player makes is not among them. */
  readonly #borrowed = new WeakSet<Move>()
  /** The moves of the attack on the puzzle before this one, or of a link's attack that does not win. */
  readonly #inherited: Attack
  /** The codes of the saved attempt, as this tab last read or wrote them. */
  #savedCodes: readonly string[]

  readonly picture = computed(() => drawAttack(this.game, this.#preview.value ?? this.#attack.value))
  readonly isDragging = computed(() => this.#preview.value !== null)
  /** It takes several runs, so it is null during a drag. */
  readonly nearMiss = computed(() => (this.isDragging.value ? null : findNearMiss(this.game, this.picture.value.run)))

  constructor(game: Game, opening: Opening) {
    this.game = game
    const { id, isFixed, budget } = game.puzzle
    const { attempt, win } = loadPuzzleProgress(id)
    const saved = isFixed ? win : attempt
    this.#savedCodes = attempt
    const checked = opening.from === 'address' ? checkAttack(game, opening.codes) : null
    if (checked?.ok === false) this.addressError = checked.error
    // After a reload, the address holds the player's own attack.
    const isReloaded = opening.from === 'address' && opening.codes.join() === saved.join()
    // Another person's attack on the puzzle before must not replace what the player has begun here.
    const hasBegun = opening.from === 'old' && opening.isBorrowed && !isFixed && saved.length > 0
    const isOwn = opening.from === 'saved' || checked?.ok === false || isReloaded || hasBegun
    this.#set(decodeOffered(game, isOwn ? saved : opening.codes).slice(0, budget))
    // A sequel that opened already won would teach nothing.
    if (opening.from === 'old' && !isOwn && this.picture.value.run.isWon) this.#set([])
    this.origin.value = isOwn ? (isFixed ? 'old' : 'saved') : opening.from
    if (this.origin.value === 'address') for (const move of this.attack) this.#borrowed.add(move)
    if (this.attack.length > 0) this.#history.value = [[]]
    this.#inherited = this.origin.value === 'saved' || this.picture.value.run.isWon ? [] : this.attack
    if (this.origin.value === 'old') this.#save()
  }

  /** The attack without a drag that is in progress. */
  get attack(): Attack {
    return this.#attack.value
  }

  /** An attack earns no stars while it has a move from a link. */
  get #isBorrowed(): boolean {
    return this.attack.some(move => this.#borrowed.has(move))
  }

  /** Opens the patched or fixed puzzle with the moves that this win needs. */
  get sequelOpening(): Opening {
    return {
      from: 'old',
      codes: withoutNeedlessMoves(this.game, this.attack).map(encodeMove),
      isBorrowed: this.#isBorrowed,
    }
  }

  get canUndo(): boolean {
    return this.#history.value.length > 0
  }

  /** Null unless the attack wins, and is the player's own. */
  get merits(): Merits | null {
    const { id, attack: shortest } = this.game.puzzle
    const { isWon, attack } = this.picture.value.run
    if (!isWon || this.#isBorrowed) return null
    return { isShortest: attack.length <= shortest.length, isUnaided: !loadPuzzleProgress(id).wasHelped }
  }

  /** Takes the move back if it has been made, and otherwise adds it. */
  toggle(move: MessageMove): void {
    if (this.attack.some(other => isSame(other, move))) this.remove(move)
    else this.add(move)
  }

  /** Adds a move, or else sets `notice` to the reason. It never replaces a move. Returns whether it was added. */
  add(move: Move): boolean {
    if (this.attack.some(other => isSame(other, move))) return false
    const refusal = this.#findRefusal(move)
    if (refusal === null) this.#edit([...this.attack, move])
    else this.notice.value = refusal
    return refusal === null
  }

  remove(move: Move): void {
    this.#edit(this.attack.filter(other => !isSame(other, move)))
  }

  /**
   * Shows the future with a fault of `attack` at another time. Until `endDrag`, no move is lost because its message
   * disappears on the way.
   */
  drag(move: NodeMove, atMs: SimMs): void {
    const moved = { ...move, atMs }
    const shown = this.#preview.value ?? this.attack
    if (shown.some(other => isSame(other, moved))) return
    if (this.attack.some(other => isSame(other, move) && this.#borrowed.has(other))) this.#borrowed.add(moved)
    const attack = this.attack.map(other => (isSame(other, move) ? moved : other))
    this.#preview.value = attack
  }

  /** Makes the dragged position final, as one step of the undo history. */
  endDrag(): void {
    const preview = this.#preview.value
    if (preview !== null) this.#edit(preview)
  }

  undo(): void {
    const previous = this.#history.value.at(-1)
    if (previous === undefined) return
    this.#history.value = this.#history.value.slice(0, -1)
    this.#set(previous)
    this.#save()
  }

  clear(): void {
    const wasBorrowed = this.#isBorrowed
    this.#edit([])
    if (wasBorrowed) this.#history.value = []
  }

  /** Shows the sentence first. After that, adds the next move of a shortest attack, and removes all other moves. */
  takeHint(): void {
    if (this.hintCount.value++ === 0) return
    const { id, attack: shortest } = this.game.puzzle
    const isMade = (move: Move): boolean => this.attack.some(other => isSame(other, move))
    const next = shortest.find(move => !isMade(move))
    const hasOthers = shortest.filter(isMade).length < this.attack.length
    updatePuzzleProgress(id, { wasHelped: true })
    this.#edit(shortest.filter(move => move === next || isMade(move)))
    if (hasOthers) this.origin.value = 'hint'
  }

  /** Shows the attempt that another tab has saved, so that the next edit builds on it. Undo leads back to this one. */
  followStorage(): void {
    const { id, isFixed, budget } = this.game.puzzle
    const { attempt } = loadPuzzleProgress(id)
    if (isFixed || this.#isBorrowed || attempt.join() === this.#savedCodes.join()) return
    this.#savedCodes = attempt
    this.#history.value = [...this.#history.value, this.attack]
    this.#set(decodeOffered(this.game, attempt).slice(0, budget))
  }

  #findRefusal(move: Move): EditNotice | null {
    const { budget, setup } = this.game.puzzle
    if (!isNodeMove(move) && this.attack.some(other => !isNodeMove(other) && other.message === move.message))
      return 'sameMessage'
    if (needsSecondTraitor(setup.tools, this.attack, move)) return 'secondTraitor'
    return this.attack.length < budget ? null : 'outOfMoves'
  }

  /** Applies an edit as one step of the undo history. */
  #edit(attack: Attack): void {
    this.#history.value = [...this.#history.value, this.attack]
    this.#set(attack)
    // Inherited moves must cost no star.
    if (this.picture.value.run.isWon) this.#set(withoutNeedlessMoves(this.game, this.attack, this.#inherited))
    if (this.attack.length < attack.length) this.notice.value = 'removed'
    this.#save()
  }

  /** Shows an attack. A move whose message is no longer sent is removed, so that it can be used again. */
  #set(attack: Attack): void {
    this.#attack.value = attack
    this.#preview.value = null
    this.origin.value = null
    this.notice.value = null
    const applied = this.picture.value.run.attack
    if (applied.length < attack.length) this.#attack.value = applied
  }

  #save(): void {
    const { id, isFixed } = this.game.puzzle
    if (isFixed || this.#isBorrowed) return
    const attempt = this.attack.map(encodeMove)
    this.#savedCodes = attempt
    const { merits } = this
    const stars = Math.max(loadPuzzleProgress(id).stars, merits === null ? 0 : starsFor(merits))
    updatePuzzleProgress(id, { attempt, stars, ...(merits !== null && { win: attempt }) })
  }
}
