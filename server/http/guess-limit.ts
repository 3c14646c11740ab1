// The limit on wrong guesses of codes and keys, by network. It counts failures, not requests, because a whole classroom
// may share one address.
//
// Whether a request is a wrong guess is known only after a lookup, and lookups finish in any order. The requests of a
// network are therefore judged in their order of arrival, each checked and counted in one step. Parallel requests get
// the answers that they would get one after the other: no guess slips through while earlier ones are being looked up,
// and no right code is refused because others are in flight.

import { KeyedQueues } from '../infra/keyed-queues.ts'
import { logger } from '../infra/logger.ts'
import { networkOf, PUBLIC_LINK_NETWORK } from '../infra/networks.ts'
import { RateLimiter } from '../infra/rate-limiter.ts'
import { NetworkLimitReached } from '../infra/refusal.ts'

const WRONG_GUESSES = { points: 60, windowS: 300 }
/**
 * Everybody shares the limit of the public link, so it is higher and ends sooner. Guessing at this rate for 90 minutes
 * finds a class's code with a probability of 1 in 16,000.
 */
const PUBLIC_WRONG_GUESSES = { points: 600, windowS: 60 }

/** A request from a network that has reached the limit. The app answers it with status 429. */
export class TooManyGuesses extends NetworkLimitReached {
  override name = 'TooManyGuesses'
  constructor() {
    super({ code: 'too-many-attempts' })
  }
}

/** What the lookup for a request found. */
export interface Verdict {
  /** The number of wrong codes, keys and ids in the request. */
  readonly wrongGuesses: number
  /** Whether the request passes even at the limit, for example because it has a valid key. */
  readonly isExempt: boolean
}

/** The parts of a request that the limit reads. */
export interface GuessRequest {
  readonly ip: string | undefined
}

export class GuessLimit {
  readonly #wrongGuesses = new RateLimiter(WRONG_GUESSES)
  readonly #publicWrongGuesses = new RateLimiter(PUBLIC_WRONG_GUESSES)
  readonly #warnings = new RateLimiter({ ...WRONG_GUESSES, points: 1 })
  readonly #turns = new KeyedQueues()

  /**
   * Counts the wrong guesses of a request, and resolves to its verdict. Rejects with `TooManyGuesses` if the network
   * had reached the limit and the request is not exempt. Call it as the lookup starts, not after it.
   */
  async require<V extends Verdict>(request: GuessRequest, lookup: V | Promise<V>): Promise<V> {
    if (await this.admits(request, lookup)) return lookup
    throw new TooManyGuesses()
  }

  /** Like `require`, but resolves to whether the request passes. Rejects if the lookup does. */
  async admits({ ip }: GuessRequest, lookup: Verdict | Promise<Verdict>): Promise<boolean> {
    const network = networkOf(ip)
    const turn = this.#turns.run(network, async () => this.#count(network, (await lookup).wrongGuesses))
    // A failed lookup is reported below.
    turn.catch(() => {})
    return (await lookup).isExempt || turn
  }

  async #count(network: string, wrongGuesses: number): Promise<boolean> {
    const limiter = network === PUBLIC_LINK_NETWORK ? this.#publicWrongGuesses : this.#wrongGuesses
    if (await limiter.consume(network, wrongGuesses)) return true
    if (wrongGuesses > 0 && (await this.#warnings.consume(network)))
      logger.warn({ network }, 'Rate limiting a network after too many wrong codes or keys.')
    return false
  }
}
