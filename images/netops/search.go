package main

import (
	"bytes"
	"io"
	"io/fs"
	"os"
	"path"
	"slices"
	"syscall"
	"time"
)

const (
	// Older files cannot have the writes of an experiment's end.
	recentlyChanged = 15 * time.Minute
	searchTime      = 10 * time.Second
	searchChunk     = 1 << 20
	mostDirectories = 50
)

// Pseudo file systems, and logs, which quote requests without storing their data.
var notSearched = []string{"proc", "sys", "dev", "var/log"}

// textSearch finds the directories in which a container has stored some texts. All its searches share one deadline.
type textSearch struct {
	texts    [][]byte
	deadline time.Time
}

func newTextSearch(texts []string) textSearch {
	search := textSearch{deadline: time.Now().Add(searchTime)}
	for _, text := range texts {
		search.texts = append(search.texts, []byte(text))
	}
	return search
}

// in returns the directories as paths below the root. A search that is cut short returns none: the rest could be on a volume.
func (s textSearch) in(root string) []string {
	found := []string{}
	if len(s.texts) == 0 {
		return found
	}
	// The container's processes can replace a directory with a link meanwhile, which must not lead out of it.
	inside, err := os.OpenRoot(root)
	if err != nil {
		return found
	}
	defer inside.Close()
	err = fs.WalkDir(inside.FS(), ".", func(name string, entry fs.DirEntry, err error) error {
		directory := path.Dir("/" + name)
		switch {
		case time.Now().After(s.deadline) || len(found) > mostDirectories:
			return os.ErrDeadlineExceeded
		case err != nil: // it was deleted meanwhile
		case entry.IsDir() && slices.Contains(notSearched, name):
			return fs.SkipDir
		case slices.Contains(found, directory): // one file stands for its directory
		case s.matches([]byte(entry.Name())) || (entry.Type().IsRegular() && s.isIn(inside, name, entry)):
			found = append(found, directory)
		}
		if entry != nil && entry.IsDir() && s.matches([]byte(entry.Name())) {
			return fs.SkipDir
		}
		return nil
	})
	if err != nil {
		return []string{}
	}
	return found
}

func (s textSearch) matches(data []byte) bool {
	return slices.ContainsFunc(s.texts, func(text []byte) bool { return bytes.Contains(data, text) })
}

// isIn reads in chunks. It misses a text that spans two of them, but a store has the text many times.
func (s textSearch) isIn(root *os.Root, name string, entry fs.DirEntry) bool {
	if info, err := entry.Info(); err != nil || time.Since(info.ModTime()) > recentlyChanged {
		return false
	}
	file, err := root.OpenFile(name, os.O_RDONLY|syscall.O_NONBLOCK, 0)
	if err != nil {
		return false
	}
	defer file.Close()
	chunk := make([]byte, searchChunk)
	for time.Now().Before(s.deadline) {
		size, err := io.ReadFull(file, chunk)
		if s.matches(chunk[:size]) {
			return true
		} else if err != nil {
			break
		}
	}
	return false
}
