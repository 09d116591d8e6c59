"""Lets MkDocs show the pages as they are written for the repository's own viewer."""
import posixpath
import re
from pathlib import Path
from typing import Any


def on_config(config: Any) -> Any:
    """Takes the sidebar from the tables of the index."""
    docs = Path(config['docs_dir'])
    config['nav'] = [{'Manual': 'README.md'}]
    for section in (docs / 'README.md').read_text(encoding='utf-8').split('\n## ')[1:]:
        rows = re.findall(r'^\| \[(.*?)\]\((.*?)\)', section, re.M)
        config['nav'].append({section.splitlines()[0]: [{title: entry(link, docs, config)} for title, link in rows]})
    return config


def entry(link: str, docs: Path, config: Any) -> Any:
    if (docs / link).is_dir():
        return [f'{link}/{page.name}' for page in sorted((docs / link).glob('*.md'))]
    return target(link, '', config)


def on_page_markdown(markdown: str, page: Any, config: Any, **_: Any) -> str:
    folder = posixpath.dirname(page.file.src_uri)
    return re.sub(r'(?<=\]\()(\.\./[^)\s]+|diagnostics)(?=\))', lambda link: target(link[0], folder, config), markdown)


def target(link: str, folder: str, config: Any) -> str:
    """A link to a folder, or out of the manual, leads to the repository."""
    path = posixpath.normpath(posixpath.join('docs', folder, link))
    is_page = path.startswith('docs/') and '.' in posixpath.basename(path)
    return link if is_page else f"{config['repo_url'].rstrip('/')}/blob/main/{path}"
