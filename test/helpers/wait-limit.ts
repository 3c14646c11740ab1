/** How long a test waits for a condition, allowing for a very busy machine. `TEST_WAIT_MS` makes tests fail sooner. */
export const WAIT_MS = Number(process.env['TEST_WAIT_MS'] ?? 60_000)
