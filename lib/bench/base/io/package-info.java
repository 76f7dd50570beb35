/** Files: reading what users have saved, writing atomically, temporary folders, and the bench's own resources. */
package bench.base.io;
