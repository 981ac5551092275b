"""A store whose shards are held by the members of a Ray cluster.

Members expand, insert and arrange states as the workers of `threads/` do, and send each successor to the shard that its
hash selects. Rounds overlap, so that members have work while successors travel. A state is expanded by the member that
generated it, which saves sending it again. The coordinator keeps the states that it found before sharing the search,
and of later states it knows only the order.
"""
