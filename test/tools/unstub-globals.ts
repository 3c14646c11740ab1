// Vitest setup file. The option `unstubGlobals` restores the globals before each test. The stubs of a file's last test
// would therefore still be there while the same worker imports the next file.
import { afterAll, vi } from 'vitest'

afterAll(() => void vi.unstubAllGlobals())
